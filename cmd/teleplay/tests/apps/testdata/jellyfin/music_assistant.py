"""Uses aiojellyfin as Music Assistant does, and prints what it finds. Arguments: the server and an app password."""

import asyncio
import hashlib
import json
import sys

import aiohttp
from aiojellyfin import ImageType, ItemFields, authenticate_by_name
from aiojellyfin.session import SessionConfiguration

FIELDS = [ItemFields.MediaStreams, ItemFields.MediaSources, ItemFields.CanDownload, ItemFields.ProviderIds, ItemFields.SortName]


def names(items):
    return ", ".join(item["Name"] for item in items)


async def read(query):
    """Reads a list in pages of one item."""
    items = [item async for item in query.enable_userdata().fields(*FIELDS).stream(1)]
    for item in items:
        assert {"ProviderIds", "ImageTags"} <= item.keys(), f"Music Assistant cannot read {item}"
    return items


async def browse(http, url, password):
    device = SessionConfiguration(session=http, url=url, app_name="Music Assistant", app_version="2", device_name="Speakers", device_id="speakers")
    server = await authenticate_by_name(device, "anybody", password)
    views = {view.get("CollectionType"): view["Id"] for view in (await server.get_media_folders())["Items"]}
    artists, albums, songs = [await read(kind.parent(views["music"])) for kind in (server.artists, server.albums, server.tracks)]
    album = await server.get_album(albums[0]["Id"])
    artist = await server.get_artist(album["AlbumArtists"][0]["Id"])
    song = await server.get_track(next(s["Id"] for s in songs if s["IndexNumber"] == 2))
    playlists = [p for p in await read(server.playlists.parent(views["playlists"])) if p["MediaType"] == "Audio"]
    playlist = await server.get_playlist(next(p["Id"] for p in playlists if p["Name"] == "Backwards"))
    async with http.get(server.audio_url(song["Id"], container="flac,mp3,m4a,ogg,wav")) as response:
        sound = await response.read()
    async with http.get(server.artwork(album["Id"], ImageType.Primary)) as response:
        cover = response.content_type
    return {
        "artists": names(artists),
        "albums": names(albums),
        "available songs": ", ".join(sorted(s["Name"] for s in songs if s["CanDownload"] and s["MediaStreams"])),
        "albums of the artist": names(await read(server.albums.parent(artist["Id"]))),
        "songs of the album": names(await read(server.tracks.parent(album["Id"]))),
        "song": f"{song['Name']}, {names(song['ArtistItems'])}, {song['Album']}, {song['RunTimeTicks'] // 10**7} s",
        "format": "{Codec} {SampleRate} {Channels}".format_map(song["MediaStreams"][0]),
        "playlist": names(await read(server.tracks.in_playlist(playlist["Id"]))),
        "similar": names((await server.get_similar_tracks(song["Id"], limit=25, fields=FIELDS))["Items"]),
        "search": " | ".join([
            names(await read(kind.search_term(word)))
            for kind, word in ((server.artists, "oscil"), (server.albums, "steps"), (server.tracks, "again"), (server.playlists, "back"))
        ]),
        "cover": cover,
        "sound": hashlib.sha256(sound).hexdigest(),
    }


async def main():
    async with aiohttp.ClientSession(raise_for_status=True) as http:
        print(json.dumps(await browse(http, *sys.argv[1:])))


asyncio.run(main())
