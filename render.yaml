# One TelePlay node on Render, with its library on a disk. See docs/DEPLOYMENT.md.
services:
  - type: web
    name: teleplay
    runtime: docker
    dockerfilePath: ./Dockerfile
    plan: starter # the free plan has no disk
    numInstances: 1
    healthCheckPath: /health # /ready fails during the guided set-up, so nobody could reach its page
    disk:
      name: data
      mountPath: /data
      sizeGB: 10
    envVars:
      - key: PORT
        value: "8000"
      - key: TRUSTED_PROXIES
        value: 10.0.0.0/8
      - key: RUN_AS # an argument of the Dockerfile: root can write to the disk with any owner
        value: "0:0"
