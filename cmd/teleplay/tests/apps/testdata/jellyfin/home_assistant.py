"""Uses jellyfin-apiclient-python as Home Assistant does, and prints what it finds. Arguments: the server and an app password."""

import hashlib
import json
import mimetypes
import sys
from urllib.request import urlopen

from jellyfin_apiclient_python import JellyfinClient
from jellyfin_apiclient_python.connection_manager import CONNECTION_STATE

url, password = sys.argv[1:]
client = JellyfinClient()
client.config.app("Home Assistant", "1", "House", "house")
client.config.data["auth.ssl"] = False
connection = client.auth.connect_to_address(url)
assert connection["State"] == CONNECTION_STATE["ServerSignIn"], connection
assert client.auth.login(url, "anybody", password)["AccessToken"]
api = client.jellyfin

found = {
    "server": connection["Servers"][0]["Name"],
    "settings": api.get_user_settings()["Id"],
    "sessions": ", ".join("{Client} on {DeviceName}".format_map(session) for session in api.sessions()),
    "search": ", ".join(item["Name"] for item in api.search_media_items(term="storm", media="Movie")["Items"]),
}


def descend(view, *types):
    """Notes the list of each type, opens its first item, and returns the last of these."""
    item = next(v for v in api.get_media_folders()["Items"] if v.get("CollectionType") == view)
    for kind in types:
        children = api.user_items(params={"ParentId": item["Id"], "IncludeItemTypes": kind, "Recursive": "true", "Fields": "MediaSources"})["Items"]
        children.sort(key=lambda child: (child.get("IndexNumber", 0), child["Name"]))
        found[kind] = ", ".join(str(child.get("IndexNumber", child["Name"])) for child in children)
        item = api.get_item(children[0]["Id"])
    # Home Assistant hides a file whose path does not give a type.
    found[kind] += f" ({mimetypes.guess_type(children[0]['MediaSources'][0]['Path'])[0]})"
    return item


film = descend("movies", "Movie")
song = descend("music", "MusicArtist", "MusicAlbum", "Audio")
descend("tvshows", "Series", "Season", "Episode")

# Other devices get these addresses, and send no header.
found["poster"] = urlopen(api.artwork(film["Id"], "Primary", 500)).headers["Content-Type"]
found["sound"] = hashlib.sha256(urlopen(api.audio_url(song["Id"])).read()).hexdigest()
video = urlopen(api.video_url(film["Id"])).read()
found["film"] = f"{video[4:8].decode()}, {film['MediaSources'][0]['Size'] - len(video)} bytes missing"
print(json.dumps(found))
