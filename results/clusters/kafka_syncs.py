"""What an earlier model of KRaft predicted for the series with data in memory and on a disk."""
import os

PREDICTIONS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "kafka-syncs.csv")
