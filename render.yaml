# One TelePlay node on Render, with its library on a disk. See docs/INSTALL.md.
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
      # Requests pass Cloudflare and then Render's own proxies. The public networks are from cloudflare.com/ips, without
      # 2a06:98c0::/29: it has the address of Cloudflare Workers, which everybody can run.
      - key: TRUSTED_PROXIES
        value: >-
          10.0.0.0/8, 127.0.0.1/32, ::1/128,
          103.21.244.0/22, 103.22.200.0/22, 103.31.4.0/22, 104.16.0.0/13, 104.24.0.0/14, 108.162.192.0/18, 131.0.72.0/22, 141.101.64.0/18,
          162.158.0.0/15, 172.64.0.0/13, 173.245.48.0/20, 188.114.96.0/20, 190.93.240.0/20, 197.234.240.0/22, 198.41.128.0/17,
          2400:cb00::/32, 2405:8100::/32, 2405:b500::/32, 2606:4700::/32, 2803:f800::/32, 2c0f:f248::/32
      - key: RUN_AS # an argument of the Dockerfile: root can write to the disk with any owner
        value: "0:0"
