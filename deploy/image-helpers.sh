# shellcheck shell=bash disable=SC2154
# Functions that check-image.sh and platforms/test-vm.sh share. They need the function fail, a temporary directory in the variable
# work, and in the variable program a static teleplay or nothing.

# find_compose prints the path of Docker Compose 2 or later, which it installs if necessary. Debian 12 has only version 1.
find_compose() {
  local file
  for file in {"$HOME/.docker",/usr/{local/,}{lib,libexec}/docker}/cli-plugins/docker-compose \
    "$(command -v docker-compose)" "$PWD/bin/compose/bin/docker-compose"; do
    if [[ -x $file && $("$file" version --short) != 1.* ]]; then
      echo "$file"
      return
    fi
  done
  command -v micromamba >/dev/null || fail "install Docker Compose, or micromamba, with which this script installs it"
  micromamba create -q -y -p "$PWD/bin/compose" -c conda-forge docker-compose >/dev/null && echo "$file"
}

check_compose_files() {
  local compose file
  compose=$(find_compose)
  # As the docs say, COMPOSE_FILE and the settings are in the file .env of the repository's root.
  mkdir "$work/clone"
  cp -r docker-compose.yml deploy "$work/clone"
  for file in docker-compose.yml deploy/compose.*.yml; do
    [[ $file == docker-compose.yml ]] || grep -q ^name: "$file" || file=docker-compose.yml:$file # an override file has no name
    printf '%s\n' "COMPOSE_FILE=$file" POSTGRES_PASSWORD=secret DOMAIN=films.example.org HOST_ADDRESS=192.168.1.20 \
      CLUSTER_ADVERTISE=192.168.1.20 TRASH_DAYS=7 >"$work/clone/.env"
    (cd "$work/clone" && "$compose" config) >"$work/config.yml"
    grep -q 'TRASH_DAYS: "7"' "$work/config.yml" || fail "$file does not pass on the settings of .env"
    echo "ok: docker compose config, $file"
  done
}

# make_first_stages makes the files of the stages "build" and "ffmpeg" with the Dockerfile's commands that write to /out.
make_first_stages() {
  local command
  mkdir -p "$work/stage/out"
  while read -r command; do
    if [[ -n $program && $command == *"go build"* ]]; then
      cp "$program" "$work/stage/out/teleplay"
    else
      sh -c "${command// \/out/ $work/stage/out}"
    fi
  done < <(sed -n 's|^RUN \(.* /out/.*\)|\1|p' Dockerfile)
}

buildah() { command buildah --root "$work/storage" --runroot "$work/run" --storage-driver vfs "$@"; }

# build_image builds the Dockerfile's last stage from the files of make_first_stages, and prints the image's id.
build_image() {
  mkdir "$work/context"
  buildah build --quiet --format docker --isolation chroot --pull-never \
    --build-context "build=$work/stage" --build-context "ffmpeg=$work/stage" -f Dockerfile "$work/context"
}
