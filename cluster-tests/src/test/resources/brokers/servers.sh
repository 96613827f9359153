# shellcheck shell=sh
# Each function starts a server in the present directory, on all addresses of a private network, and waits for it.

await() {
    until grep -qs "$1" server.log; do sleep 0.1; done
}

amqp() {
    echo 'loopback_users = none' >rabbitmq.conf
    HOME=$PWD RABBITMQ_CONFIG_FILE=$PWD/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=$PWD/plugins RABBITMQ_MNESIA_BASE=$PWD \
        RABBITMQ_LOG_BASE=$PWD RABBITMQ_LOGS=- RABBITMQ_NODENAME=rabbit@localhost \
        RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none' \
        /usr/lib/rabbitmq/bin/rabbitmq-server >server.log 2>&1 &
    await 'Server startup complete'
}

mqtt() {
    mosquitto_passwd -c -b passwords app s3cret
    printf 'user app\ntopic s3cret\n' >acl
    printf 'user root\nlistener 1883\npassword_file passwords\nacl_file acl\n' >mosquitto.conf
    mosquitto -c mosquitto.conf >server.log 2>&1 &
    await running
}

nats() {
    nats-server --auth s3cret --jetstream --store_dir . >server.log 2>&1 &
    await 'Server is ready'
}

memcached() {
    env memcached -u root -vv >server.log 2>&1 &
    await 'server listening'
}

mongodb() {
    mkdir data
    "$MONGOD" --dbpath data --bind_ip_all --nounixsocket --wiredTigerCacheSizeGB 0.25 >server.log 2>&1 &
    await 'Waiting for connections'
}

kafka_class() {
    java/bin/java -Xmx300m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$TOOLS/kafka/*" "$@"
}

kafka() {
    cat >kafka.properties <<END
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9090
controller.listener.names=CONTROLLER
inter.broker.listener.name=OWN
listeners=CONTROLLER://127.0.0.1:9090,OWN://127.0.0.1:9091,PACED://127.0.1.1:9092,BURST://127.0.1.2:9093,IDLE://127.0.1.3:9094
listener.security.protocol.map=CONTROLLER:PLAINTEXT,OWN:PLAINTEXT,PACED:PLAINTEXT,BURST:PLAINTEXT,IDLE:PLAINTEXT
log.dirs=data
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
group.initial.rebalance.delay.ms=0
END
    kafka_class kafka.tools.StorageTool format -t AAAAAAAAAAAAAAAAAAAAAg -c kafka.properties >server.log 2>&1
    kafka_class kafka.Kafka kafka.properties >server.log 2>&1 &
    until kafka_class org.apache.kafka.tools.TopicCommand --bootstrap-server 127.0.0.1:9091 --create --topic first --if-not-exists >>server.log 2>&1; do :; done
    # The first group makes the broker set up its coordinator, which answers with errors meanwhile.
    kafka_class org.apache.kafka.tools.consumer.ConsoleConsumer --bootstrap-server 127.0.0.1:9091 --topic first --timeout-ms 2000 >>server.log 2>&1
}

kafka_produce() {
    kafka_class org.apache.kafka.tools.ProducerPerformance --topic burst --num-records 5000 --record-size 100 --throughput 2000 \
        --producer-props bootstrap.servers=127.0.1.2:9093 2>&1 | sed -n 's/^\([0-9]*\) records sent.*99.9th.*/saw 127.0.1.2 \1 in/p'
}

kafka_consume() {
    kafka_class org.apache.kafka.tools.consumer.ConsoleConsumer --bootstrap-server 127.0.1.2:9093 --topic burst --from-beginning \
        --max-messages 5000 2>&1 >/dev/null | sed -n 's/^Processed a total of \([0-9]*\) .*/saw 127.0.1.2 \1 out/p'
}
