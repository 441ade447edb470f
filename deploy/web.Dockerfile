# nginx with nginx.conf, for the service "web" of docker-compose.yml. The web app itself comes from the node.
FROM nginx:1.28-alpine
ARG NODE_ADDRESS=backend:8000
COPY nginx.conf /etc/nginx/conf.d/default.conf
# The container's network has no IPv6.
RUN sed -i -e "s/127.0.0.1:8000/$NODE_ADDRESS/" -e '/listen \[::\]/d' /etc/nginx/conf.d/default.conf
