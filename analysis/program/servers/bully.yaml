# A Bully in plain Python, with threads and TCP
# Install: apt install python3
name: python_bully
command: python3 ${here}/bully.py ${node} ${nodes}
needs: nobody
promises: []
logs:
  - stands: 'starting an election'
  - leads: 'I am the leader'
  - follows: 'the leader is {peer}'
