{{- /* Turns strimzi.yaml into the settings of the test's single broker, in place of Strimzi's operator. */ -}}
{{- with .spec.kafka }}
{{- range $name, $value := .config }}
{{ $name }}={{ $value }}
{{- end }}
{{- range $listener := .listeners }}
{{- range $name, $value := .authentication.listenerConfig }}
listener.name.{{ $listener.name }}.{{ $name }}={{ $value }}
{{- end }}
{{- end }}
super.users=User:ANONYMOUS{{ range .authorization.superUsers }};User:{{ . }}{{ end }}
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
ssl.keystore.type=PEM
ssl.keystore.location=/tmp/broker.pem
sasl.enabled.mechanisms=
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9090
controller.listener.names=CONTROLLER
listeners=SITES://10.88.0.1:9093,ADMIN://10.88.0.1:9094,PLAINTEXT://127.0.0.1:9091,CONTROLLER://127.0.0.1:9090
listener.security.protocol.map=SITES:SASL_SSL,ADMIN:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
log.dirs=/var/lib/kafka/data
default.replication.factor=1
min.insync.replicas=1
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
{{ end -}}
