# Framework configuration. The defaults of AsynDGAN's own settings are in the ...Properties records.
micronaut:
  application:
    name: asyndgan
  health:
    monitor:
      # Health is evaluated on request.
      enabled: false
  server:
    # AllowedHosts checks the host name, on every address and with our own setting.
    loopback-host-check: false
jackson:
  # The pages expect null for an unknown value, and empty lists.
  serialization-inclusion: ALWAYS
endpoints:
  all:
    enabled: false
  health:
    enabled: true
    sensitive: false
    details-visible: ANONYMOUS
    discovery-client:
      enabled: false
    disk-space:
      enabled: false
  prometheus:
    enabled: true
    sensitive: false
