# The test's broker, registry and registry proxy, on the node's address.
apiVersion: v1
kind: Pod
metadata: {name: centre}
spec:
  hostNetwork: true
  containers:
    - name: kafka
      image: KAFKA_IMAGE
      command: [bash, -c, "cat /mnt/broker/{key,certificate}.pem >/tmp/broker.pem && exec /etc/kafka/docker/run"]
      env: [{name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}]
      resources: &share {requests: {cpu: 100m}}
      readinessProbe: {tcpSocket: {port: 9094}, periodSeconds: 1}
      volumeMounts:
        - {name: settings, mountPath: /mnt/shared/config}
        - {name: broker, mountPath: /mnt/broker}
        - {name: authority, mountPath: /mnt/authority}
    - name: registry
      image: REGISTRY_IMAGE
      env:
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}
        - {name: REGISTRY_CCOMPAT_USE_CANONICAL_HASH, value: "true"}
      resources: *share
      readinessProbe: {httpGet: {port: 8080, path: /apis/ccompat/v7/subjects}, periodSeconds: 2, timeoutSeconds: 60}
    - name: proxy
      image: asyndgan/worker:local
      args: [registry-proxy, --kit=/kit, "--registry=http://127.0.0.1:8080/apis/ccompat/v7", "--listen=10.88.0.1:8443"]
      resources: *share
      readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 2}
      volumeMounts: [{name: kit, mountPath: /kit}]
  volumes:
    - {name: settings, configMap: {name: broker}}
    - {name: broker, secret: {secretName: broker}}
    - {name: authority, secret: {secretName: authority}}
    - {name: kit, secret: {secretName: registry-proxy}}
