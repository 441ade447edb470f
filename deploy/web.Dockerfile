# nginx with nginx.conf and the built web app, for the service "web" of docker-compose.yml.
FROM nginx:1.28-alpine
ARG NODE_ADDRESS=backend:8000
COPY deploy/nginx.conf /etc/nginx/conf.d/default.conf
COPY web/dist.zip /tmp/
RUN mkdir /usr/share/teleplay && unzip -q /tmp/dist.zip -d /usr/share/teleplay && chmod -R a+rX /usr/share/teleplay && rm /tmp/dist.zip
# The container's network has no IPv6.
RUN sed -i -e "s/127.0.0.1:8000/$NODE_ADDRESS/" -e '/listen \[::\]/d' /etc/nginx/conf.d/default.conf
