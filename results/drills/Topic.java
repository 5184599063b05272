import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Topic BROKERS fill|add|under-replicated|count: a topic with one partition, three replicas and 50 messages. */
public class Topic {
    static final String NAME = "drill";
    static final int MESSAGES = 50;

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0]);
        switch (arguments[1]) {
            case "fill" -> fill(settings);
            case "add" -> add(settings);
            case "under-replicated" -> System.out.println(underReplicated(settings));
            case "count" -> System.out.println(count(settings));
            default -> throw new IllegalArgumentException(arguments[1]);
        }
    }

    static void fill(Map<String, Object> settings) throws Exception {
        try (Admin admin = Admin.create(settings);
             var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(NAME, 1, (short) 3))).all().get();
            for (int number = 0; number < MESSAGES; number++)
                producer.send(new ProducerRecord<>(NAME, "message" + number)).get();
        }
    }

    static void add(Map<String, Object> settings) throws Exception {
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(NAME, "another message")).get();
        }
        System.out.println("added");
    }

    static long underReplicated(Map<String, Object> settings) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            return admin.describeTopics(List.of(NAME)).allTopicNames().get().get(NAME).partitions().stream()
                .filter(partition -> partition.isr().size() < partition.replicas().size()).count();
        }
    }

    static int count(Map<String, Object> settings) {
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(NAME, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            int count = 0;
            while (consumer.position(partition) < end)
                count += consumer.poll(Duration.ofSeconds(1)).count();
            return count;
        }
    }
}
