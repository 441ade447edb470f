# One image with all of TelePlay: the program, with the web app inside, ffmpeg and vips. The build needs about 5 GB of memory.

FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -ldflags="-s -w" -o /out/teleplay ./cmd/teleplay
RUN mkdir /out/data && cp /etc/ssl/certs/ca-certificates.crt /out/
# The node offers the Android app to televisions. The app comes from APK_URL, such as the file of a release, else from bin/teleplay.apk if that exists.
ARG APK_URL=
RUN if [ -n "$APK_URL" ]; then curl -fsSL --max-time 300 -o /out/teleplay.apk "$APK_URL"; elif [ -f bin/teleplay.apk ]; then install -m 0644 bin/teleplay.apk /out/; fi

FROM debian:trixie-slim AS ffmpeg
WORKDIR /src
RUN apt-get update && apt-get install -y --no-install-recommends ffmpeg va-driver-all libvips-tools libheif-plugin-libde265 libheif-plugin-dav1d
COPY deploy/copy-ffmpeg.sh deploy/
RUN bash deploy/copy-ffmpeg.sh /out/ffmpeg

FROM scratch
# ffmpeg is under the GPL. /usr/share/doc has its licence and those of its libraries, and names their sources.
COPY --from=ffmpeg /out/ffmpeg /
# The certificates are for TLS to PostgreSQL, and for the check of WEB_BASE_URL by teleplay doctor.
COPY --from=build /out/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /out/teleplay* /usr/local/bin/
# A new Docker volume at /data gets this owner. There is no VOLUME line, because Railway refuses it.
COPY --from=build --chown=65532:65532 /out/data /data
ENV PATH=/usr/local/bin DATA_DIR=/data
# CapRover sets this argument. The node then refuses to begin a library without a persistent directory.
ARG CAPROVER_GIT_COMMIT_SHA=
ENV CAPROVER_GIT_COMMIT_SHA=$CAPROVER_GIT_COMMIT_SHA
# RUN_AS=0:0 is for hosts that give the volume to root and offer no other way to choose the user.
ARG RUN_AS=65532:65532
USER $RUN_AS
EXPOSE 8000
HEALTHCHECK --interval=30s --timeout=15s --start-period=2m CMD ["teleplay", "status"]
ENTRYPOINT ["teleplay"]
CMD ["serve"]
