// Made by `npm run gen` from node/api/openapi.json; do not edit.
/* oxlint-disable typescript/array-type */

export interface Schemas {
  /** Every error has this format. `errors` only exists with status 422. */
  Error: {
    /** A sentence for people. */
    detail: string
    detail_text?: Schemas['Text']
    code: Schemas['ErrorCode']
    request_id: string
    errors?: Array<{
      field: string
      message: string
      message_text?: Schemas['Text']
    }>
  }
  /** A fixed code for programs. `x-status` has the HTTP status of each. Later releases add codes, so treat an unknown one by its status. */
  ErrorCode:
    | 'access_denied'
    | 'address_silent'
    | 'addresses_change'
    | 'already_answered'
    | 'already_attached'
    | 'attached_file'
    | 'authorization_pending'
    | 'bad_request'
    | 'bot_not_in_channel'
    | 'catalog_down'
    | 'channel_attached'
    | 'channel_protected'
    | 'channel_scanning'
    | 'channel_unavailable'
    | 'code_expired'
    | 'code_needed'
    | 'confirmation_required'
    | 'convert_failed'
    | 'converter_busy'
    | 'converter_slow'
    | 'damaged_film'
    | 'damaged_photo'
    | 'draining'
    | 'file_missing'
    | 'folder_cycle'
    | 'forbidden'
    | 'former_channel'
    | 'header_too_large'
    | 'https_required'
    | 'internal'
    | 'invalid'
    | 'key_refused'
    | 'location_not_removable'
    | 'login_locked'
    | 'lookups_off'
    | 'method_not_allowed'
    | 'name_taken'
    | 'no_converter'
    | 'no_leader'
    | 'no_more_tries'
    | 'no_room'
    | 'no_such_choice'
    | 'not_a_channel'
    | 'not_at_home'
    | 'not_channel_admin'
    | 'not_found'
    | 'not_in_trash'
    | 'not_joined'
    | 'other_step'
    | 'output_changed'
    | 'pin_required'
    | 'precondition_failed'
    | 'provider_down'
    | 'range_not_satisfiable'
    | 'rate_limited'
    | 'session_revoked'
    | 'setup_needed'
    | 'setup_taken'
    | 'slow_down'
    | 'survivor_missing'
    | 'timeout'
    | 'token_expired'
    | 'too_large'
    | 'unauthenticated'
    | 'unknown_match'
    | 'unsuitable_channel'
    | 'unsupported_media_type'
    | 'upstream_busy'
    | 'upstream_timeout'
    | 'wrong_checksum'
    | 'wrong_code'
    | 'wrong_key'
    | 'wrong_offset'
    | 'wrong_origin'
    | 'wrong_pin'
    | 'wrong_value'
  /** The translatable form of the English field beside it. Show the English field if this one is absent, or if one of its keys has no translation. */
  Text: {
    /** The msgid in the gettext files. With a context, it is the msgctxt, U+0004 and the msgid. */
    key: string
    /** The msgid_plural, if the text has one. */
    plural?: string
    /** The values of the placeholders, such as {name}. The number count chooses the plural form. */
    values?: Record<string, string | number | Schemas['Text']>
  }
  Message: {
    message: string
  }
  User: {
    id: number
    telegram_id: number
    username: string | null
    first_name: string | null
    last_name: string | null
    created_at: string
    last_active: string
    admin: boolean
    /** Only in the response of /api/auth/me, and only while the user has not written to the library's new bot: its username. Until the user presses Start there, the bot cannot write to the user. */
    start_bot?: string
    /** Only for the logged-in user: the scope of the login or app password, and watch while it uses a child's profile. admin is false if this scope allows no administration. */
    scope?: Schemas['Scope']
    /** Only for the logged-in user: the profile that the login uses; null = the user themself. */
    profile?: Schemas['Profile'] | null
    /** Only for the logged-in user, and only if true: the login is locked until a profile is chosen. */
    locked?: boolean
    /** Only for the logged-in user: true = leaving a child's profile needs a PIN. */
    has_pin?: boolean
    /** Only for the logged-in user: the language that the login's profile has chosen, as in TextLanguage. It is missing while the database does not answer. */
    language?: string
  }
  TextLanguage: {
    /** A tag such as en or ru. Empty = the language of the browser, the device or Telegram. */
    language: string
  }
  Person: {
    id: number
    name: string
  }
  File: {
    id: number
    user_id: number
    /** null = the root folder. */
    folder_id: number | null
    /** An opaque string for old apps. */
    file_id: string
    /** An opaque string for old apps. */
    file_unique_id: string
    file_name: string
    file_size: number
    mime_type: string | null
    file_type: 'video' | 'audio' | 'document' | 'image'
    /** In seconds; null = unknown. */
    duration: number | null
    width: number | null
    height: number | null
    created_at: string
    updated_at: string
    /** A path; null = no thumbnail. */
    thumbnail_url: string | null
    /** A path without a query. */
    stream_url: string
    download_url: string
    public_hash: string | null
    public_stream_url: string | null
    /** The position in seconds; null = never opened. */
    last_pos: number | null
    /** For an attached file, the ID of its post in its channel; otherwise 0. */
    channel_message_id: number
    thumbnail_file_id: string | null
    /** The same as last_pos. */
    progress: number | null
    progress_updated: string | null
    completed: boolean
    /** The position in seconds at which a player should start the file: where the user has stopped, or 0 for songs, short clips and files that were watched to the end. In a second viewing it is above 0, while completed stays true. */
    start_at: number
    /** The title of a video, derived from the file name. So are series, season, episode and year. label and work have the corrected values. */
    title: string | null
    series: string | null
    season: number | null
    episode: number | null
    year: number | null
    /** The name to show to people, for example "Dark · S1 E2 · Lies" or "Total Recall (1990) CD1". A film or an episode has the title of its work. Two files can have the same one: then show file_name. */
    label: string
    /** The value of the stream's ETag header, with its quotes. */
    etag: string
    /** A tiny JPEG as a data: URL, to show before the thumbnail has loaded. */
    placeholder: string | null
    favorite: boolean
    /** All bytes are on the disks of the site, so the file plays without Telegram. */
    at_home: boolean
    /** One of the user's own keeps covers the file. */
    kept: boolean
    /** The file is a post in an attached channel. Deleting the file leaves the post in Telegram. If the post gets another file, the ID stays and the etag changes. So its bytes are sent with Cache-Control: no-cache. */
    attached: boolean
    /** Always false: Telegram has the bytes of each file as they are. */
    encrypted: boolean
    /** Present only for the owner of a file that was joined from pieces: POST /api/files/{id}/separate brings them back. */
    can_separate?: boolean
    /** The post of the file was deleted from its channel or has another file. TelePlay checks this again at least once an hour. */
    missing: boolean
    /** Absent while Telegram gives the file. out_of_reach: Telegram is down, the storage channel has begun to refuse the bots, or its channel forbids saving. gone: it is missing, or its channel is lost or blocked. */
    where?: 'out_of_reach' | 'gone'
    /** true = neither Telegram nor the disks at home can give the whole file now. */
    unplayable?: boolean
    /** true = it is gone, but wholly at home, and may be sent again. While a machine with it is off, it is also unplayable. Warn before stopping its keep or deleting it. */
    last_copy?: boolean
    /** When a photo was taken: the time that the camera showed, written as if it were UTC. */
    taken_at: string | null
    /** The date that the file had on the computer from which it came, if that is known. The order taken_at uses it for a file without taken_at, and then created_at. */
    modified_at?: string
    /** The tags of a song; null = it has none, or they have not been read yet. */
    song: Schemas['Song'] | null
    /** What a film contains; null = the file is no film, or it has not been read yet. */
    media: Schemas['FilmSummary'] | null
    /** null = the file belongs to no work. */
    work: Schemas['FileWork'] | null
    /** Only in a WorkView, for an episode that has one. */
    plot?: string
    /** Only in a WorkView: the version of the same film or episode that the user is offered instead of this file. */
    version_of?: number
    /** Only for the next file: the first episode that the user lacks before it. A player should not start the file by itself then. */
    missing_before?: {
      season: number | null
      episode: number
    }
    /** Present for an episode that has a picture of its own. */
    picture_url?: string
    trashed_at: string | null
  }
  Folder: {
    /** 0 = the root folder; only in a FolderView. */
    id: number
    user_id: number
    name: string
    /** null = the root folder. */
    parent_id: number | null
    created_at: string
    updated_at: string
    /** Number of files directly in the folder. */
    file_count: number
    /** Only in the list of one folder's subfolders: the folder has at most 100 files, and contains this film but no other work, photo or clip. */
    work?: Schemas['Work']
    /** Number of files in the folder and its subfolders. */
    total_count: number
    /** Bytes of these files. Only in a list of one folder's subfolders with offset, limit or name, and only if it is not 0. */
    total_size?: number
    /** The newest files. Fewer if a response has more than 1,000 folders. */
    preview_files: Array<Schemas['File']>
    /** What the user may do in the folder: everything; view and add files and folders; only view. */
    access: 'owner' | 'add' | 'view'
    /** The name of the owner; null = the folder belongs to the user. */
    owner_name: string | null
    /** The user keeps this folder or one above it. */
    kept: boolean
    /** For the owner: this very folder has shares. For a member: this is the top folder of a share; its parent_id is null. */
    shared: boolean
  }
  Tree: {
    id: number
    user_id: number
    name: string
    /** null = the root folder. */
    parent_id: number | null
    created_at: string
    updated_at: string
    /** Number of files directly in the folder. */
    file_count: number
    /** Number of files in the folder and its subfolders. */
    total_count: number
    /** The newest files. Fewer if a response has more than 1,000 folders. */
    preview_files: Array<Schemas['File']>
    children: Array<Schemas['Tree']>
    /** What the user may do in the folder: everything; view and add files and folders; only view. */
    access: 'owner' | 'add' | 'view'
    /** The name of the owner; null = the folder belongs to the user. */
    owner_name: string | null
    /** The user keeps this folder or one above it. */
    kept: boolean
    /** For the owner: this very folder has shares. For a member: this is the top folder of a share; its parent_id is null. */
    shared: boolean
  }
  FolderView: {
    /** 0 = the root folder; only in a FolderView. */
    id: number
    user_id: number
    name: string
    /** null = the root folder. */
    parent_id: number | null
    created_at: string
    updated_at: string
    /** Number of subfolders on all pages. */
    folder_count: number
    /** Number of files directly in the folder. */
    file_count: number
    /** Number of files in the folder and its subfolders. */
    total_count: number
    /** The newest files. Fewer if a response has more than 1,000 folders. */
    preview_files: Array<Schemas['File']>
    folder: Schemas['Folder']
    /** Sorted by name. */
    subfolders: Array<Schemas['Folder']>
    /** Sorted by name, after the last subfolder. */
    files: Array<Schemas['File']>
    /** The folders from the root folder down to the parent. */
    parent_path: Array<Schemas['Folder']>
    /** null = this is the last page. */
    next_cursor: string | null
    /** What the user may do in the folder: everything; view and add files and folders; only view. */
    access: 'owner' | 'add' | 'view'
    /** The name of the owner; null = the folder belongs to the user. */
    owner_name: string | null
    /** The user keeps this folder or one above it. */
    kept: boolean
    /** For the owner: this very folder has shares. For a member: this is the top folder of a share; its parent_id is null. */
    shared: boolean
  }
  AndroidApp: {
    /** false = /app is a page that says how to supply the APK. */
    available: boolean
    /** Android's versionName; empty without an APK. */
    version: string
    /** Android's versionCode; 0 without an APK. A higher one is newer. */
    version_code: number
  }
  NFOMarks: {
    /** Watched or begun films and episodes, plus favourites. */
    count: number
  }
  BotFolder: {
    /** null = the top of the user's library. */
    folder_id: number | null
    name: string | null
    /** null = the folder belongs to the user. */
    owner_name: string | null
    /** true = the chosen folder is deleted, or the user may no longer add to it. folder_id is then null. */
    unavailable: boolean
  }
  SetBotFolder: {
    /** null = the top of the user's library. */
    folder_id: number | null
  }
  Channel: {
    id: number
    /** Telegram's ID, which begins with -100. */
    channel_id: number
    title: string
    /** The folder that gets new posts. Deleting it for good detaches the channel, unless some of its files are in other folders. */
    folder_id: number
    /** no_access: the bot was removed, the user is no administrator any more, or the channel was deleted. protected: the channel now forbids saving its content. In both states the files stay listed, and downloads give 503 channel_unavailable. */
    state: 'scanning' | 'ready' | 'no_access' | 'protected'
    files: number
    /** Why the channel is lost. blocked: by Telegram. emptied: most posts of the storage channel are gone. Absent if it was deleted or the bot was removed. */
    cause?: 'blocked' | 'emptied'
    /** Telegram's own words about a block. */
    reason?: string
    /** What has been failing for 90 seconds or more. not_followed: new posts may be missing. The server keeps trying. Absent if all works. */
    problem?: 'not_followed' | 'scan_failing'
    /** Bots cannot read the message IDs up to this one, because the channel has more than a million. Absent otherwise. */
    out_of_reach?: number
    /** What the channel is for, by its first 1000 files. */
    found_content: 'films' | 'photos'
    /** The user's correction. Absent if found_content counts. */
    chosen_content?: 'films' | 'photos'
    /** Telegram's IDs of the server's bots that are not in the channel, and so cannot download its files. */
    bots_without_access: Array<number>
    /** During a scan: the message ID up to which the posts have been read. */
    scanned: number
    /** During a scan: the message ID at which it ends; 0 = not known yet. */
    scan_end: number
  }
  SetChannelContent: {
    content: 'automatic' | 'films' | 'photos'
  }
  ChannelCandidate: {
    channel_id: number
    title: string
    /** Present only for the storage channel. Attaching it adds the files that people have posted there themselves. */
    storage?: boolean
  }
  ChannelList: {
    channels: Array<Schemas['Channel']>
    /** Channels to which the user has added the bot, and which are not attached. */
    candidates: Array<Schemas['ChannelCandidate']>
  }
  AttachChannel: {
    /** Telegram's ID, which begins with -100. */
    channel_id: number
    /** One of the user's own folders, in which the new folder is made; null or 0 = the root folder. */
    parent_id?: number | null
    /** The name of the new folder; null or empty = the channel's title. */
    name?: string | null
  }
  StorageChannel: {
    /** Why the channel is lost. blocked: by Telegram. emptied: most posts of the storage channel are gone. Absent if it was deleted or the bot was removed. */
    cause?: 'blocked' | 'emptied'
    /** Telegram's own words about a block. */
    reason?: string
    /** The user's own attached channels that the bot can no longer read. Absent if there are none, or if the login may not list channels. */
    lost_channels?: Array<Schemas['Channel']>
    /** Telegram has refused all bots for ten minutes: the channel was deleted, blocked or emptied, or the bots were removed from it. Always false for a child. */
    channel_lost: boolean
  }
  Amount: {
    files: number
    bytes: number
  }
  Checklist: {
    dismissed: boolean
    /** Empty while the list is dismissed. */
    steps: Array<Schemas['ChecklistStep']>
  }
  ChecklistStep: {
    name: 'recovery_key' | 'films' | 'photos' | 'posters' | 'television' | 'family'
    done: boolean
    /** Only for photos: they are kept, but not all are at home yet. */
    busy?: boolean
    /** Only for photos: the next folder that should be kept at home. */
    folder?: {
      id: number
      name: string
    }
  }
  /** Fields that are missing stay unchanged. */
  ChangeChecklist: {
    dismissed?: boolean
    /** It counts for the present recovery key, and not for a later one. */
    key_saved?: boolean
  }
  Safety: {
    all: Schemas['Amount']
    at_home: Schemas['Amount']
    /** The bytes that the other files would need on the disks. */
    room_needed: number
    /** The user's largest folders with photos and home videos that nobody keeps. */
    suggested: Array<Schemas['SuggestedFolder']>
  }
  SuggestedFolder: {
    folder_id: number
    name: string
    files: number
    bytes: number
  }
  Machine: {
    id: string
    name: string
    site: string
    running: boolean
  }
  Machines: {
    /** The leader comes first. */
    machines: Array<Schemas['Machine']>
    invitations: Array<Schemas['Invitation']>
    removal?: Schemas['Removal']
    /** The first invitation restarts the node. */
    alone: boolean
    /** The leader's IP address for other nodes; empty = an invitation must name it. */
    address: string
    has_vpn: boolean
    in_container: boolean
    /** The leader's ports for other nodes, like 7946/udp. */
    ports: Array<string>
  }
  Invitation: {
    id: number
    site: string
    expires_at: string
    /** Only in the response that makes it. */
    line?: string
  }
  Invite: {
    /** The house of the new machine; default: that of the node that is asked. */
    site?: string
    /** The IP address at which the machine reaches the leader; default: the present one, or for a second house that of the VPN. */
    address?: string
    change_addresses?: boolean
  }
  NowPlaying: {
    /** The earliest first. */
    playing: Array<Schemas['Playing']>
    /** The last 200, the latest first, including those that still last. A node forgets its stalls when it restarts. */
    stalls: Array<Schemas['PastStall']>
  }
  Playing: {
    /** Stays the same while this player plays this file on this node. */
    id: string
    /** The person's name; null for a guest of a public link. */
    person: string | null
    /** The name of the profile that the login uses now. Absent for the person themself. */
    profile?: string
    /** The name of the login or app password; empty for a guest, or if the login has ended. */
    device: string
    /** The name of the node that sends the file. */
    node: string
    /** That node's ID in the status. */
    node_id: string
    /** null unless the administrator may see the file. */
    title: string | null
    converted: boolean
    /** For apps that report nothing, paused means that they have taken no bytes for 30 seconds. */
    state: 'playing' | 'paused' | 'stalled'
    /** Bytes per second that the player needs on average; null if unknown. */
    needed_rate: number | null
    /** Bytes per second that it got in the last 10 seconds. It is 0 while its buffer is full. */
    delivered_rate: number
    sources: Schemas['PlayingSources']
    /** The stall that lasts, or that ended less than a minute ago. */
    stall: Schemas['Stall'] | null
  }
  PlayingSources: {
    /** Bytes of the last 30 seconds, like the others. For a converted film they are those that the converter has read. */
    memory: number
    disk: number
    /** From the caches of other nodes. */
    nodes: number
    /** Also if another node has downloaded them for this player. */
    telegram: number
  }
  Stall: {
    /** When the stall began. */
    at: string
    /** How long it has lasted. */
    seconds: number
    /** The line to Telegram, a flood wait, the converter, the network of the viewer, another node, or the disk. */
    cause: 'telegram' | 'flood_wait' | 'converter' | 'network' | 'node' | 'disk'
    /** One English sentence with the cause and what helps. */
    text: string
  }
  PastStall: {
    /** When the stall began. */
    at: string
    /** How long it has lasted. */
    seconds: number
    /** The line to Telegram, a flood wait, the converter, the network of the viewer, another node, or the disk. */
    cause: 'telegram' | 'flood_wait' | 'converter' | 'network' | 'node' | 'disk'
    /** One English sentence with the cause and what helps. */
    text: string
    /** The person's name; null for a guest of a public link. */
    person: string | null
    /** The name of the profile that the login uses now. Absent for the person themself. */
    profile?: string
    /** The name of the login or app password; empty for a guest, or if the login has ended. */
    device: string
    /** The name of the node that sends the file. */
    node: string
    /** That node's ID in the status. */
    node_id: string
  }
  ServerSettings: {
    settings: Array<Schemas['ServerSetting']>
  }
  ServerSetting: {
    /** As in the environment. */
    name: string
    kind: 'switch' | 'address' | 'size' | 'bots' | 'https' | 'rate' | 'amount' | 'hours'
    title: string
    about: string
    node_id: string
    /** Empty if the setting is for all nodes. */
    node_name: string
    /** on or off, a URL, a number of bytes, the name for HTTPS, or hours such as 23-5. A rate has bytes a second, and an amount bytes a day; 0 is no limit. Empty for bots, while HTTPS is off, and if the node does not respond. */
    value: string
    bots?: Array<{
      id: number
      username: string
    }>
    /** Why it cannot be changed; empty if it can. */
    fixed: string
    last_change?: Schemas['SettingOutcome']
    https?: Schemas['HttpsState']
  }
  /** Only for the kind https, if the node responds. */
  HttpsState: {
    /** Where to open the node; empty unless it serves a valid certificate there. */
    origin: string
    /** HTTPS_ADDRESS; empty if the node finds its own address. */
    address: string
    /** The name, the certificate and the port; empty while HTTPS is off. */
    steps: Array<Schemas['HttpsStep']>
  }
  HttpsStep: {
    state: 'waiting' | 'running' | 'done' | 'failed'
    /** In English. After a failure it says why, and what to do. */
    text: string
  }
  ChangeSetting: {
    name: string
    /** As in the list; default: the leader. */
    node_id?: string
    /** As in the environment. For bots, the tokens to add. */
    value?: string
    /** The id of a helper bot, instead of value. */
    remove_bot?: number
    /** For https, the token of DuckDNS; default: the present one. */
    token?: string
    /** For https, the IPv4 address to which the name points; default: the node finds its own. */
    address?: string
    /** Instead of value: turns https off, or gives a rate, an amount or hours their default. */
    off?: boolean
    confirmed?: boolean
  }
  SettingOutcome: {
    id: string
    state: 'restarting' | 'done' | 'failed'
    /** Why it has failed. The old value is then in force. */
    problem: string
  }
  RemoveNode: {
    /** How many files may be lost with the node; default: none. */
    may_lose?: number
    /** Remove it also if it does not say what it has. */
    silent?: boolean
  }
  Removal: {
    node_id: string
    name: string
    /** With would_lose and failed, the node stays. */
    state: 'copying' | 'would_lose' | 'failed' | 'done'
    /** The files that are still to be looked at. */
    left: number
    /** The files that have found no other node. */
    lost: number
    /** Of the first hundred of these that the administrator may see. */
    names: Array<string>
    /** The node does not say what it has, so it may have further last copies. */
    silent: boolean
    /** Why it has failed. */
    problem: string
  }
  NewChannel: {
    /** Telegram's ID, which begins with -100. */
    channel_id: number
  }
  MovePreview: {
    /** The title of the new channel. */
    title: string
    reposted: Schemas['Amount']
    from_home: Schemas['Amount']
    lost: Schemas['Amount']
  }
  Move: {
    /** idle: the library has never moved. done: no file is left, and the new channel has a backup. */
    state: 'idle' | 'moving' | 'done'
    /** The files that have arrived in the new channel. */
    moved: number
    left: number
    /** The files that are neither in the old channel nor at home. They stay in the library as missing. */
    lost: number
    /** The storage channel; during a move, the new one. */
    channel_id: number
    /** Why the move does not advance, and what to do. */
    problem: string | null
  }
  LostFile: {
    id: number
    /** The folders and the name in the library. */
    path: string
    /** The path from which the file was uploaded; null = not known. */
    source: string | null
    size: number
  }
  LastCopies: {
    /** Outside the trash. */
    files: number
    /** The size of these files. */
    bytes: number
    in_trash: number
    /** Of all of them, also those in the trash; absent = none. */
    file_ids?: Array<number>
  }
  LostFileList: {
    files: Array<Schemas['LostFile']>
    total: number
    page: number
    per_page: number
  }
  JoinRequest: {
    id: number
    /** Everybody can choose any name in Telegram. */
    name: string
    username: string | null
    telegram_id: number
  }
  AnswerJoinRequest: {
    state: 'allowed' | 'refused'
    /** Own folders that an allowed person may view. */
    view_folder_ids?: Array<number> | null
    /** Own folders to which the person may also add. */
    add_folder_ids?: Array<number> | null
  }
  FolderShare: {
    /** null = everybody who may use this library. */
    user_id: number | null
    /** true = the member may add files and folders. They then belong to the owner of the folder. */
    can_add: boolean
  }
  FileList: {
    files: Array<Schemas['File']>
    total: number
    page: number
    per_page: number
    /** null = this is the last page. */
    next_cursor: string | null
    /** Only with fields=id: up to 10,000 IDs; `files` is then empty. */
    ids?: Array<number>
  }
  /** A work that is a series. Lists have only those with two or more episodes. The cover is the first episode with a thumbnail, or else the first episode. */
  Series: {
    /** Identifies the series; safe in the path of a URL. */
    key: string
    work_id: number
    name: string
    episodes: number
    seasons: number
    /** Number of episodes that the user has watched to the end. */
    watched: number
    /** Number of episodes with a file that is at home. */
    at_home_episodes: number
    /** The user keeps the whole series. */
    kept: boolean
    cover: Schemas['File']
    /** The episode to continue or start with; null = all are watched. */
    next: Schemas['File'] | null
    file_ids: Array<number>
  }
  /** An ordered list of works and files, which belongs to a profile. Nobody can change a collection. */
  List: {
    /** 1 = Watch later, 2 = the favourites; negative for a collection. */
    id: number
    kind: 'watch_later' | 'favorites' | 'playlist' | 'collection'
    name: string
    /** The entries that the user sees. */
    count: number
    /** null = the list is not kept at home. Otherwise adding and removing entries needs the scope all. */
    keep_id: number | null
    /** Only in Lists: posters or thumbnails of up to four of its first entries. */
    picture_urls?: Array<string>
    /** Only in Lists, with work_id or file_id. */
    contains?: boolean
  }
  Lists: {
    lists: Array<Schemas['List']>
  }
  ListView: {
    /** 1 = Watch later, 2 = the favourites; negative for a collection. */
    id: number
    kind: 'watch_later' | 'favorites' | 'playlist' | 'collection'
    name: string
    /** The entries that the user sees. */
    count: number
    /** null = the list is not kept at home. Otherwise adding and removing entries needs the scope all. */
    keep_id: number | null
    items: Array<Schemas['ListItem']>
    next_cursor: string | null
  }
  /** Either a work or a file. A list has each only once. */
  ListItem: {
    /** Among the entries that the user sees, from 0. */
    position: number
    title: string
    work_id: number | null
    file_id: number | null
    work: Schemas['Work'] | null
    file: Schemas['File'] | null
  }
  ListQueue: {
    files: Array<Schemas['File']>
  }
  AddList: {
    name: string
    /** An .m3u file. The list gets those of its entries that are found. */
    file_id?: number
  }
  RenameList: {
    name: string
  }
  AddListItems:
    | {
        work_id: number
      }
    | {
        file_id: number
      }
    | {
        work_ids?: Array<number>
        file_ids?: Array<number>
      }
  /** position is that of the entry afterwards. A higher one than the last means the end. */
  MoveListItem:
    | {
        work_id: number
        position: number
      }
    | {
        file_id: number
        position: number
      }
  PlaylistFile: {
    entries: Array<{
      title: string
      /** null = not found. */
      file: Schemas['File'] | null
    }>
    /** The file has more than these 20,000 entries. */
    truncated: boolean
  }
  /** Data of the event `list`. The events `file` and `folder` can change what a list shows, too. */
  ListEvent: {
    action: 'added' | 'changed' | 'removed'
    id: number
  }
  FileVersionList: {
    versions: Array<Schemas['FileVersion']>
  }
  FileVersion: {
    file: Schemas['File']
    /** What its label says besides the resolution and the languages, such as Extended. */
    name: string | null
    /** Such as 720p. */
    resolution: string | null
    /** Of its sound, as BCP 47 codes. */
    languages: Array<string>
    /** A player can change to it at the same second. */
    same_cut: boolean
    /** It has the same cut and language, and needs a clearly slower line. */
    smaller: boolean
  }
  /** Something that a person keeps at home. For an administrator who may not see it, name, file_id, folder_id, series_key and season are null. */
  Keep: {
    id: number
    kind: 'file' | 'folder' | 'season' | 'series' | 'list'
    /** Only for a list of the current profile. */
    list_id?: number
    /** The site that keeps it; absent = all sites. */
    site?: string
    /** It has only one version of the film, or of each episode. */
    one_version?: boolean
    /** It is only for another site than that of the node that was asked. */
    elsewhere?: boolean
    /** The label of the file, or the name of the folder, the series or the list. */
    name: string | null
    file_id: number | null
    folder_id: number | null
    /** The present key of the series. */
    series_key: string | null
    season: number | null
    user_id: number
    user_name: string
    /** Number of files, with subtitle files. */
    files: number
    /** In bytes. */
    size: number
    /** The bytes that are on the disks of the site. */
    stored: number
    /** How many of its files only the disks at home have, or may have; absent = none. If the owner of such a file ends its last keep, that releases it. */
    last_copies?: number
    /** null = unknown, or nothing is left. */
    seconds_left: number | null
    /** A sentence for people that says why the rest does not arrive. */
    problem: string | null
    problem_text?: Schemas['Text']
  }
  KeepList: {
    keeps: Array<Schemas['Keep']>
    /** How many bytes everybody's keeps may have together; 0 = the nodes keep nothing. */
    limit: number
    /** The limit if no administrator has set one. */
    default_limit: number
    /** The highest limit for which the disks have room. */
    max_limit: number
    /** The bytes of everybody's keeps. */
    used: number
    /** The site of the node that was asked, only if there are several. The limits are for this site. */
    site?: string
  }
  /** Exactly one of file_id, folder_id, series_key and list_id. With site, only that site keeps it, and otherwise all do. A person's keep for one site replaces their keep for all, and the reverse. */
  AddKeep:
    | {
        site?: string
        list_id: number
      }
    | {
        site?: string
        /** A part of a film or an episode is kept with its other parts. */
        file_id: number
        /** If the file is a film, keep the version of it that the user is offered, now and later. The keep's file_id names that version. */
        one_version?: boolean
      }
    | {
        site?: string
        folder_id: number
      }
    | {
        site?: string
        series_key: string
        /** Keep only the version of each episode that the user is offered. A kept version stays until its replacement is wholly at home. */
        one_version?: boolean
        /** Without it, the whole series is kept. Season 1 includes the episodes without a season. */
        season?: number
      }
  SetKeepLimit: {
    /** 0 = the default. */
    bytes: number
  }
  SeriesView: {
    series: Schemas['Series']
    /** The episodes in their order. */
    files: Array<Schemas['File']>
  }
  Pieces: {
    files: Array<Schemas['File']>
  }
  Duplicate: {
    /** Sorted by age, oldest first. */
    files: Array<Schemas['File']>
  }
  TidyList: {
    groups: Array<Schemas['TidyGroup']>
    /** Number of groups on all pages. */
    total: number
  }
  TidyGroup: {
    /** Equal files begin with the oldest that is not missing, and versions with the largest. */
    files: Array<Schemas['File']>
    /** Only for equal files: those after the first that are not shared, linked, kept, a child's, in a list, or in another work or place of it, and have no subtitle or sound files. A file without a work, such as a photo, must be in the folder of the first. */
    spare_ids?: Array<number>
    /** Only for a gap: its first episode. */
    lacking?: {
      season: number | null
      episode: number
    }
  }
  Copies: {
    ids?: Array<number>
    /** The user's files that stay. None may be in ids. */
    survivor_ids: Array<number>
  }
  Browse: {
    continue_watching: Array<Schemas['File']>
    /** The next episodes after those that the user has watched. */
    next_up: Array<Schemas['File']>
    recent: Array<Schemas['File']>
    folders: Array<Schemas['Folder']>
    /** Send it as Last-Event-ID to get all later changes. */
    rev: number
  }
  /** The times belong to the current files and folders; 1970 if there are none. */
  Revision: {
    /** Increases with each change, also of progress. Can be sent as Last-Event-ID to /api/events. */
    rev: number
    files_created_at: string
    files_updated_at: string
    folders_updated_at: string
  }
  Found: {
    query: string
    results: Array<Schemas['File']>
    /** Number of matching files. */
    total: number
    /** The same as results; for other apps. */
    files: Array<Schemas['File']>
    folders: Array<Schemas['Folder']>
  }
  Progress: {
    /** 0 = no position saved yet. */
    id: number
    user_id: number
    file_id: number
    /** In seconds. */
    position: number
    /** In seconds; null = unknown, 0 = no position saved yet. */
    duration: number | null
    completed: boolean
    /** The same as in File. */
    start_at: number
    updated_at: string
  }
  Ticket: {
    /** Add it as ?ticket= or ?token= to the file's stream, download or thumbnail URL. */
    ticket: string
    /** 4 hours from now, or twice the length of the file, but at most one day; always one day for a download and for a film or song of unknown length. */
    expires_at: string
    /** One URL with the ticket for each node that accepts streams, the best one first. */
    urls: Array<string>
  }
  Trash: {
    items: Array<Schemas['Trashed']>
    total: number
    page: number
    per_page: number
    /** How long deleted files stay in the trash; 0 = there is no trash, and they are deleted for good. */
    days: number
  }
  /** A file, or a folder with its contents. */
  Trashed: {
    file_id: number | null
    folder_id: number | null
    name: string
    /** Number of files in the folder and its subfolders; 1 for a file. */
    files: number
    /** Total size in bytes. */
    size: number
    trashed_at: string
    /** When it will be deleted permanently. */
    purge_at: string
    /** Only for a shared folder that the user has taken off their own list: the name of its owner. Such a folder is never deleted; at purge_at it only disappears from the trash. */
    owner_name: string | null
    /** true if it was in the trash of a restored backup or of an outdated database. The user may have taken it out since, so it does not expire: it stays until the user restores or deletes it, and purge_at moves on. */
    from_backup?: boolean
    /** true if an upload has replaced the file while any file with the same name could do so. It does not expire: it stays until the user restores or deletes it, and purge_at moves on. */
    held?: boolean
    /** true if the upload of a later version has put the file into the trash. Absent otherwise. */
    replaced?: boolean
    /** The folder that it was in. Absent for the root folder, and for a folder of another person. */
    folder_name?: string
    /** Only with grouped. The item is then the first of the deletion, and files and size count all of it. If several items make up a whole film, series or album, name is its title. */
    deletion?: {
      id: number
      /** Without the files inside its folders. */
      file_ids: Array<number>
      folder_ids: Array<number>
      /** How many of these files and folders the name does not cover. */
      others: number
      /** Absent = it has no picture. */
      poster_url?: string
    }
  }
  /** The IDs from the request that were in the trash. */
  Restored: {
    message: string
    file_ids: Array<number>
    folder_ids: Array<number>
  }
  MiniApp: {
    /** The unchanged value of Telegram.WebApp.initData. */
    init_data: string
  }
  /** What a login or an app password may do. upload: add files. watch: list, play and download files, and save the user's own progress and favourites. playlists: open playlists and play their files. Each operation lists the scopes that it takes in x-scopes; other scopes get 403. */
  Scope: 'all' | 'upload' | 'watch' | 'playlists'
  /** A Scope, or stremio: the password is the key of the add-on at /stremio/KEY/manifest.json, which has only films and series. No operation of this API takes it. */
  AppPasswordScope: 'all' | 'upload' | 'watch' | 'playlists' | 'stremio'
  /** Somebody who watches with the user's account, and has progress, favourites and languages of their own. */
  Profile: {
    id: number
    name: string
    /** true = the profile sees only its folders and the works within its age limit, and can only watch. */
    child: boolean
    /** A child sees these folders with everything below them, except works that are rated above max_age. */
    folder_ids: Array<number>
    /** In years. A child sees the works that are rated within it, wherever they are. null = a child sees only the folders. */
    max_age: number | null
    /** As in PlaybackSettings. Only the routes below /api/profiles send it. */
    autoplay?: boolean
  }
  /** A profile with folder_ids or max_age is a child's. The name of another profile of the user, in any case, is refused with name_taken. */
  AddProfile: {
    name: string
    folder_ids?: Array<number>
    max_age?: number | null
    /** If it is missing, autoplay is off for a child and on for an adult. */
    autoplay?: boolean
  }
  /** Fields that are missing stay unchanged. A profile without folders and without an age limit becomes an adult's. */
  ChangeProfile: {
    name?: string
    folder_ids?: Array<number>
    /** null removes the age limit. */
    max_age?: number | null
    autoplay?: boolean
  }
  SwitchProfile: {
    /** null = the user themself. */
    profile_id: number | null
    pin?: string | null
  }
  Switched: {
    access_token: string
    /** If it is missing, the client keeps its own. */
    refresh_token?: string
    token_type: 'bearer'
    /** Life of the access token, in seconds. */
    expires_in: number
    user: Schemas['User']
    session_id: number
    scope: Schemas['Scope']
  }
  PageReport: {
    /** true = the app asks who is watching when it is opened. */
    auto_lock: boolean
    /** true = somebody has chosen a profile on this page. A page that still asks does not keep the login open. */
    open?: boolean
    /** From the last response. It opens a login that was locked because the page's requests did not arrive. */
    page_key?: string
  }
  Lock: {
    locked: boolean
    /** Only for an open page. Keep it in memory, and forget it when the page asks who is watching. */
    page_key?: string
  }
  SetPIN: {
    /** null removes the PIN. */
    pin: string | null
    /** The current PIN. */
    old_pin?: string | null
  }
  AppPassword: {
    id: number
    name: string
    created_at: string
    /** The profile that the password uses; null = the user themself. */
    profile_id: number | null
    scope: Schemas['AppPasswordScope']
  }
  AddAppPassword: {
    /** What the password is for. Only the first 64 characters are stored. */
    name: string
    /** Default: playlists. */
    scope?: Schemas['AppPasswordScope']
    /** A profile of the user, only with the scope watch or stremio. The password is deleted with the profile, and when a child's profile becomes an adult's. It gets a new id when the profile becomes a child's. */
    profile_id?: number | null
    /** true = a password that is easy to type, only with the scope watch. */
    short?: boolean
  }
  NewAppPassword: {
    id: number
    name: string
    created_at: string
    /** "tpa1." and 32 letters and digits. A short one has the form abcd-efgh-ijkl-mnop, and also works with capitals, spaces or no dashes. */
    password: string
    /** The profile that the password uses; null = the user themself. */
    profile_id: number | null
    scope: Schemas['AppPasswordScope']
  }
  Session: {
    id: number
    device_name: string
    /** Only if the server has named the device. */
    device_name_text?: Schemas['Text']
    /** Name of the app, as the app has sent it; may be empty. */
    client: string
    /** The address at login: an IPv4 address, or the /64 network of an IPv6 address. */
    address: string
    created_at: string
    /** When the session was last refreshed; for another project's app, when it was last used, up to an hour ago. */
    last_seen: string
    /** true for the session of this request. */
    current: boolean
    /** The profile that the session uses. Absent for the user themself. */
    profile_id?: number
    scope: Schemas['Scope']
  }
  FilmSummary: {
    resolution: '4K' | '1080p' | '720p' | 'SD'
    hdr: boolean
    /** Of the sound track that has most; 0 = the film has no sound. */
    channels: number
    /** Of the sound tracks, as BCP 47 codes. */
    languages: Array<string>
  }
  Song: {
    title: string | null
    artist: string | null
    album: string | null
    disc: number | null
    track: number | null
  }
  /** A film, a series or an album. All numbers count only the files that the user sees. */
  Work: {
    id: number
    kind: 'film' | 'series' | 'album'
    /** True for an album that is an audiobook; otherwise absent. */
    book?: boolean
    /** Empty for songs that name no album. */
    title: string
    year: number | null
    artist: string | null
    genres: Array<string>
    /** In years; null = unknown. */
    min_age: number | null
    /** 0 = unknown. */
    audience_rating: number
    /** In seconds: of the film, of all songs, or of one episode; null = unknown. */
    duration: number | null
    poster_url: string | null
    backdrop_url: string | null
    /** The title as a transparent picture, from a file such as clearlogo.png. Absent if the work has none. */
    logo_url?: string
    /** A frame of a video, or the cover of a song. */
    thumbnail_url: string | null
    /** What the file to play contains. */
    media: Schemas['FilmSummary'] | null
    /** The user has watched the film, or all episodes, to the end. */
    watched: boolean
    /** True if it is among the favourites; otherwise absent. */
    favorite?: boolean
    /** True if it is in Watch later; otherwise absent. */
    watch_later?: boolean
    /** Specials count neither here nor as episodes. */
    seasons: number
    episodes: number
    watched_episodes: number
    /** Of a series, for /api/keeps. */
    series_key?: string | null
    songs: number
    /** Only with group=artist: how many matching albums the artist has. */
    artist_albums?: number
    /** The file that Play or Resume starts. After the last episode it is the first one. */
    play: Schemas['File'] | null
  }
  WorkList: {
    works: Array<Schemas['Work']>
    /** null = this is the last page. */
    next_cursor: string | null
    /** The number of works on all pages. Only with sections=1. */
    total?: number
    /** They cover the whole list, in its order. Only with sections=1. Empty for search, person, collection and like without sort. */
    sections?: Array<Schemas['WorkSection']>
  }
  WorkSection: {
    /** By the order: a letter (# for digits and signs), a year, a month in UTC (2024-05), the lowest rating (7.5), or the least minutes (90). Empty = the works lack the value. */
    label: string
    offset: number
    count: number
    /** Up to 64 equal parts of at least 16 works, in the orders title, artist and year. */
    parts?: Array<Schemas['WorkSectionPart']>
  }
  WorkSectionPart: {
    /** The first title without its article, or the first artist. */
    label: string
    offset: number
    count: number
  }
  WorkFilters: {
    /** Sorted by name. */
    genres: Array<string>
    /** The newest first. */
    years: Array<number>
  }
  WorkPerson: {
    name: string
    job: 'actor' | 'director'
    /** The character that an actor plays. */
    role: string | null
  }
  /** A set of films, such as a film and its sequels. */
  WorkCollection: {
    id: number
    name: string
  }
  /** Where the texts of a work come from. */
  WorkSource: {
    provider: string
    /** The page of the work at the provider. */
    url: string | null
    decided_by: string
  }
  WorkView: {
    id: number
    kind: 'film' | 'series' | 'album'
    /** True for an album that is an audiobook; otherwise absent. */
    book?: boolean
    /** Empty for songs that name no album. */
    title: string
    year: number | null
    artist: string | null
    genres: Array<string>
    /** In years; null = unknown. */
    min_age: number | null
    /** 0 = unknown. */
    audience_rating: number
    /** In seconds: of the film, of all songs, or of one episode; null = unknown. */
    duration: number | null
    poster_url: string | null
    backdrop_url: string | null
    /** The title as a transparent picture, from a file such as clearlogo.png. Absent if the work has none. */
    logo_url?: string
    /** A frame of a video, or the cover of a song. */
    thumbnail_url: string | null
    /** What the file to play contains. */
    media: Schemas['FilmSummary'] | null
    /** The user has watched the film, or all episodes, to the end. */
    watched: boolean
    /** True if it is among the favourites; otherwise absent. */
    favorite?: boolean
    /** True if it is in Watch later; otherwise absent. */
    watch_later?: boolean
    /** Specials count neither here nor as episodes. */
    seasons: number
    episodes: number
    watched_episodes: number
    songs: number
    /** The file that Play or Resume starts. After the last episode it is the first one. */
    play: Schemas['File'] | null
    original_title: string | null
    /** Plain text. */
    plot: string | null
    /** The age rating as its source wrote it, such as PG-13. */
    rating: string | null
    tagline: string | null
    /** At most 10 directors, and then the first 50 actors. */
    people: Array<Schemas['WorkPerson']>
    collection: Schemas['WorkCollection'] | null
    source: Schemas['WorkSource'] | null
    /** That the list of files is cut; for the owner also problems with the NFO files and the artwork. */
    notes: Array<string>
    /** One for each of the notes. */
    notes_text?: Array<Schemas['Text']>
    /** The user owns the work. */
    can_change: boolean
    /** Present only for the owner, who has set the poster. */
    poster_chosen?: boolean
    /** For /api/keeps; null = the work is no series. */
    series_key: string | null
    /** At most 10,000, and a note says if there are more: the playable files in their order, then extras, then subtitles, artwork and NFO files. */
    files: Array<Schemas['File']>
  }
  /** The work to which a file belongs, and its place there. */
  FileWork: {
    id: number
    kind: 'film' | 'series' | 'album'
    /** True for an album that is an audiobook; otherwise absent. */
    book?: boolean
    /** Only for a song whose album has a cover. */
    cover_url?: string
    title: string
    year: number | null
    role:
      | 'version'
      | 'part'
      | 'episode'
      | 'special'
      | 'extra'
      | 'song'
      | 'subtitle'
      | 'artwork'
      | 'nfo'
      | 'sound'
    /** 0 for specials; null = the episode has none. */
    season: number | null
    episode: number | null
    /** Only for a file with several episodes: the number of the last one. */
    last_episode?: number
    /** true if the file comes between this episode and the next one, as 12.5 does. Absent otherwise. */
    half?: boolean
    /** The part of a film, or the disc of a song. */
    part: number | null
    /** The name of a version or an extra, or the title of an episode. */
    label: string | null
    /** Only for an extra that is named after its kind, such as Trailer. */
    label_text?: Schemas['Text']
    backdrop_url: string | null
  }
  Album: {
    key: string
    work_id: number
    /** null = these songs name no album. */
    name: string | null
    artist: string | null
    year: number | null
    songs: number
    duration: number
    thumbnail_url: string | null
  }
  AlbumView: {
    album: Schemas['Album']
    files: Array<Schemas['File']>
  }
  Track: {
    purpose?: Schemas['TrackPurpose']
    /** Such as h264, hevc, aac, ac3 or dts. */
    codec: string
    /** A code such as de or pt-BR. */
    language: string | null
    /** In English. */
    language_name: string | null
    title: string | null
  }
  Chapter: {
    start: number
    title: string | null
  }
  /** An intro or credits, in seconds. It comes from a chapter with such a name, or from sound that neighbouring episodes share, and can appear while the episode plays. Credits with a scene between them are two skips. */
  Skip: {
    kind: 'intro' | 'credits'
    start: number
    end: number
  }
  PlaybackPlan: {
    /** In order. */
    skips: Array<Schemas['Skip']>
    /** pending: the server cannot tell what the file contains, so the client can only try it. */
    probe: 'done' | 'pending' | 'damaged'
    /** In seconds. */
    duration: number | null
    container: string | null
    video: Schemas['VideoTrack'] | null
    /** The number of a track is its index in its list. */
    audio: Array<Schemas['AudioTrack']>
    subtitles: Array<Schemas['SubtitleTrack']>
    /** If it is above 0, a client that cannot choose tracks adds `audio` to the URL of the direct step. */
    chosen_audio: number | null
    chosen_subtitle: number | null
    /** Which tracks the profile has chosen for this film or its series. Absent = none. */
    remembered?: Array<'audio' | 'subtitle'>
    /** What the profile has set for this film's subtitles. Absent = none. */
    delays?: Array<Schemas['SubtitleDelay']>
    /** For subtitles without an entry in delays: what was set last for the same kind of subtitles in another episode. Players offer it, and do not apply it. Absent = none. */
    offered_delays?: Array<Schemas['SubtitleDelay']>
    /** true = this login may add a subtitle file to the film. Absent = false. */
    can_add_subtitles?: boolean
    /** The id of the subtitle file beside the film that suits the languages of the user better than all tracks. */
    chosen_subtitle_file: number | null
    /** The converted qualities that need less bandwidth than the film, the best first. */
    qualities: Array<Schemas['Quality']>
    /** In the order of their cost, except that flawed steps follow the converted picture. The last one is external. */
    steps: Array<Schemas['PlaybackStep']>
    /** Why no step converts the picture, and what to do about it. Show it with a flawed step, and when no step plays. */
    advice: string | null
    advice_text?: Schemas['Text']
  }
  PlaybackStep: {
    /** What the server changes. */
    kind: 'direct' | 'container' | 'sound' | 'picture' | 'external'
    /** A sentence for people. */
    reason: string
    reason_text?: Schemas['Text']
    /** null for direct and external. */
    version: string | null
    /** The film plays with the fault that `reason` names. */
    flawed: boolean
    /** true: this flawed step has no sound, because the server cannot decode it. */
    silent?: boolean
    /** The limit of the converted picture in bits a second. It is missing if the picture is copied. */
    bitrate?: number
  }
  VideoTrack: {
    codec: string
    width: number
    height: number
    /** 0 = unknown. */
    bit_depth: number
    /** 0 = unknown. */
    frame_rate: number
    /** hdr10, hlg or dolby-vision. */
    hdr: string | null
  }
  AudioTrack: {
    purpose?: Schemas['TrackPurpose']
    codec: string
    /** A BCP 47 code. */
    language: string | null
    language_name: string | null
    title: string | null
    channels: number
    default: boolean
    /** true: the track is in a file beside the film, and only converted steps play it. Such tracks come last. */
    external: boolean
  }
  SubtitleTrack: {
    purpose?: Schemas['TrackPurpose']
    /** true: the track is a language of a VobSub file beside the film, which only a node can draw. Such tracks come last. */
    external: boolean
    codec: string
    /** A BCP 47 code. */
    language: string | null
    language_name: string | null
    title: string | null
    /** The client fetches text and pgs. The server draws picture into the film, and also pgs for a client that cannot. other cannot be shown. */
    kind: 'text' | 'pgs' | 'picture' | 'other'
    default: boolean
    forced: boolean
  }
  Quality: {
    height: number
    /** The limit of the picture, in bits a second. */
    bitrate: number
  }
  Tracks: {
    /** In order. */
    skips: Array<Schemas['Skip']>
    video: Array<Schemas['Track']>
    audio: Array<Schemas['Track']>
    chapters: Array<Schemas['Chapter']>
  }
  /** When films start with subtitles. forced: only with those that the film marks as forced. foreign: also when the sound is in none of the languages for subtitles. */
  SubtitleMode: 'forced' | 'foreign' | 'always'
  Candidate: {
    match: string
    provider: 'tmdb' | 'tvmaze'
    /** The provider's page. */
    url: string
    title: string
    original_title: string | null
    year: number | null
    plot: string | null
    /** A small JPEG as a data URL. */
    poster_url: string | null
  }
  Candidates: {
    /** What the owner has chosen; see SetMatch. */
    match: string
    candidates: Array<Schemas['Candidate']>
  }
  FindCandidates: {
    /** A title, also as Title (1995), an IMDb id, or the address of a provider's page. Without it, the name of the work is searched if it may be looked up. */
    query?: string
  }
  SetMatch: {
    /** none = the work is never looked up. */
    match: string
  }
  Lookups: {
    /** false = no request goes to a provider. */
    enabled: boolean
    /** false = only series are looked up, at TVmaze. */
    has_key: boolean
    /** Own folders; all works in and below them may be looked up. */
    folder_ids: Array<number>
    /** true = works in other folders too, if a name has an id, SxxEyy or words such as BluRay. */
    releases: boolean
    /** TMDB's logo as a data URL. TMDB's terms ask apps to show it with its texts. */
    tmdb_logo_url: string | null
  }
  SetLookups: {
    /** Own folders; all works in and below them may be looked up. */
    folder_ids: Array<number>
    /** true = works in other folders too, if a name has an id, SxxEyy or words such as BluRay. */
    releases: boolean
  }
  LookupSettings: {
    /** false = no request goes to a provider. */
    enabled: boolean
    /** false = only series are looked up, at TVmaze. */
    has_key: boolean
    /** Of TMDB's texts. */
    language: string
    /** Whose age ratings are looked up, and what a rating without a country means. */
    country: string
    /** Why the last call of a provider has failed. */
    problem: string | null
  }
  SetLookupSettings: {
    /** false = no request goes to a provider. */
    enabled: boolean
    /** TMDB's API key or read access token; "" removes it. Without it, the stored one stays. */
    tmdb_key?: string | null
    /** Of TMDB's texts. */
    language: string
    /** Whose age ratings are looked up, and what a rating without a country means. */
    country: string
  }
  DescribeWork: {
    /** Plain text. Empty = the other sources count again. */
    plot?: string | null
    /** A JPEG, PNG or WebP file in base64, of at most 750 KB. Empty = the other sources count again. */
    poster?: string | null
  }
  UnratedWorks: {
    films: number
    series: number
  }
  WorkIDs: {
    work_ids: Array<number>
  }
  SetWorkAges: {
    work_ids?: Array<number>
    /** A film or an episode stands for its whole work. Other files are ignored. */
    file_ids?: Array<number>
    /** In years. */
    min_age: number
  }
  SetWorkAge: {
    /** In years; null = the age of the work's rating counts again. */
    min_age: number | null
  }
  /** What a track is for, by its flags, its language code or its title. narration describes the picture for blind people, and deaf is for people who hear badly. An ordinary track has no such field. */
  TrackPurpose: 'commentary' | 'narration' | 'deaf'
  /** How a profile shows one subtitle of one film. It names either subtitle or subtitle_file, and replaces the earlier one for that subtitle. */
  SubtitleDelay: {
    /** A track of the playback plan. */
    subtitle?: number
    /** A subtitle file of the film. */
    subtitle_file?: number
    /** Above 0, the subtitles come later. */
    seconds: number
    /** The header Subtitle-Timing of the subtitles for which the delay was set. Absent = they had none. A player applies the delay only to the same timing. */
    timing?: string
    /** true = the person wants the file's own times, from /api/subtitles/{id}. */
    original?: boolean
  }
  /** A field that is missing or null leaves its choice as it is. */
  ChooseTracks: {
    delay?: Schemas['SubtitleDelay']
    /** Forget the earlier choices of tracks first. Delays stay. */
    forget?: boolean | null
    audio?: number | null
    /** A track inside the film; -1 = none for a film, and only forced subtitles for a series. */
    subtitle?: number | null
    /** A subtitle file of the film. It goes before subtitle. */
    subtitle_file?: number | null
  }
  PlaybackSettings: {
    /** true = the next episode starts after a countdown. Songs and books always continue. */
    autoplay: boolean
    /** true = players skip intros without asking. */
    skip_intros: boolean
    /** false for a child, whose autoplay an adult changes with PATCH /api/profiles/{id}. */
    can_change_autoplay: boolean
  }
  /** Fields that are missing stay unchanged. A child who sends autoplay gets status 403. */
  ChangePlaybackSettings: {
    autoplay?: boolean
    skip_intros?: boolean
  }
  SetLanguages: {
    /** Prefer sound with narration for blind people. Missing = as before. */
    narration?: boolean
    /** Prefer subtitles for deaf people. Missing = as before. */
    deaf_subtitles?: boolean
    /** Codes of BCP 47 or ISO 639-2, the best language first. */
    audio: Array<string>
    subtitles: Array<string>
    subtitle_mode: Schemas['SubtitleMode']
    /** With the mode forced, films also start with the subtitles that they mark as their default. */
    default_subtitles?: boolean
  }
  Languages: {
    /** See SetLanguages. Absent = false. */
    narration?: boolean
    /** See SetLanguages. Absent = false. */
    deaf_subtitles?: boolean
    /** BCP 47 codes, the best language first. */
    audio: Array<string>
    subtitles: Array<string>
    subtitle_mode: Schemas['SubtitleMode']
    /** See SetLanguages. It is true until the user has chosen. */
    default_subtitles: boolean
    /** The common languages and those of the user, sorted by their English names, for a menu. */
    offered: Array<{
      code: string
      name: string
    }>
  }
  Subtitle: {
    purpose?: Schemas['TrackPurpose']
    id: number
    /** No two subtitles of a film have the same label. */
    label: string
    /** A code such as de or pt-BR. */
    language: string | null
    /** In English; the label begins with it. Absent without a language. */
    language_name?: string
    forced: boolean
    /** The path of the WebVTT for this film, in which the times may be corrected. */
    url: string
  }
  Upload: {
    id: number
    folder_id: number
    file_name: string
    file_size: number
    fingerprint: string
    /** Where PATCH continues. It equals file_size only when the file is in the library. */
    offset: number
    expires_at: string
    /** The bytes that the server lacks, ascending. Each range has whole parts of 524288 bytes, or ends at the end of the file; end is the first byte after it. */
    missing: Array<{
      start: number
      end: number
    }>
    /** 0 until the file is in the library. */
    file_id: number
    /** How many posts in the storage channel the file still needs. */
    posts_left: number
    /** The pause that Telegram wants between two posts. 0 = no limit is known. */
    seconds_per_post: number
    /** The hash of the parts that are not missing. Only the response that begins an upload again has it. If the client's parts have another one, it must cancel the upload. */
    received_hash?: string
    /** The hash of the file in the library. Absent if it is unknown. */
    hash?: string
    doubt?: Schemas['Doubt']
  }
  Uploads: {
    /** The size of the largest file, in bytes. */
    max_size: number
    uploads: Array<Schemas['Upload']>
    /** true = a file that is replaced is deleted for good. Absent otherwise. */
    no_trash?: boolean
  }
  /** Why a file does not replace its earlier version until a person confirms it. With the first five, it counts as another file, and a later check does not report them. other_path = the old file did not come from this local_path. sorted = a person has renamed or moved the old file. unidentified = it is no subtitle, NFO file or artwork, and no video whose name says which film or episode it is. other_length, unknown_length = the lengths of the videos differ by more than 2%, or one is unknown; only a finished upload has these. zeros = more than half of it is blocks of zeros. smaller = it has less than half of the old size. same_date = it has changed or shrunk, but its date is the same. last_copy = the old file's post is gone, so a node may have its last copy. no_trash = TRASH_DAYS is 0. other_login = the old file came from another login. When that login has ended, a new one takes over the files that it has found unchanged. Files from the bot or an earlier version belong to the first login that finds them; after a restore, so do those that were not sent with an app password. */
  Doubt:
    | 'other_path'
    | 'sorted'
    | 'unidentified'
    | 'other_length'
    | 'unknown_length'
    | 'zeros'
    | 'smaller'
    | 'same_date'
    | 'other_login'
    | 'last_copy'
    | 'no_trash'
  ReadBack: {
    bytes: number
    /** true = the library has the hash of what Telegram has, or has marked the file as missing. */
    done: boolean
    /** Present if the file was read to its end. Give it to POST /api/uploads/check, to learn whether the original may be deleted. */
    proof?: string
  }
  UploadCheck: {
    /** The folder below which the sources are. 0 or null = the root folder. */
    folder_id?: number | null
    files: Array<Schemas['SourceFile']>
    /** true = the server remembers no sources. */
    dry_run?: boolean | null
  }
  SourceFile: {
    /** The path below folder_id, with / between the names. It ends in the file's name. No name may be empty, . or .. */
    source: string
    size: number
    /** See docs/API.md. Without it, only the size is compared. */
    fingerprint?: string | null
    /** The file's date, in milliseconds since 1970. */
    modified?: number | null
    /** The hash of the whole content; see docs/API.md. */
    hash?: string | null
    /** Where the client has the file, in a form of its choice. The server keeps up to 1024 bytes, and returns them only to this login, in earlier. */
    local_path?: string | null
    /** A source from earlier at which the client no longer has this content. The library's file then follows. */
    moved_from?: string | null
    /** The first folder in moved_from that the client no longer has, as a source. */
    gone?: string | null
    /** For the NFO file of a film or a series: the providers' ids in it. If its directory is new, earlier then also has the NFO files with one of these ids in the folders beside it. With moved_from and gone, such a folder is renamed. */
    ids?: {
      tmdb?: number | null
      tvdb?: number | null
      tvmaze?: number | null
      imdb?: string | null
    } | null
    /** true = the client does not send this changed file, because too many have changed. That raises the alarm held_files, and the bot tells the user. A check without it takes that back. */
    held?: boolean | null
    /** From POST /api/uploads/read-back. With hash, it asks for safe. */
    proof?: string | null
  }
  CheckedFiles: {
    files: Array<Schemas['CheckedFile']>
  }
  CheckedFile: {
    /** present = it is in the library, perhaps moved or renamed. deleted = it was there, and is in the trash or gone. changed = another content was sent from this source, or has this folder and name. */
    state: 'new' | 'present' | 'deleted' | 'changed'
    /** The file in the library; 0 unless the state is present or changed. */
    file_id: number
    /** true = the state is changed, but the file stays also if the upload has replace: it belongs to another person, another person has uploaded it, or there is a doubt. Absent otherwise. */
    stays?: boolean
    doubt?: Schemas['Doubt']
    /** true = the state is new because a post of the file is gone. An upload puts the file back in its place. */
    missing?: boolean
    /** true = the state is present, but Telegram does not have the file until it has been sent from home. Keep the original. */
    unsafe?: boolean
    /** true = the original may be deleted. The posts that the proof is from had the hash, are in the storage channel now, and will not expire. The file is the user's own, no sidecar, and waits for no decision. */
    safe?: boolean
    /** true = the file was found by moved_from. */
    moved?: boolean
    /** true = the library has the hash of the file that is present or deleted. */
    has_hash?: boolean
    /** true = the date is new, and the state rests only on the fingerprint. Ask again with the hash. */
    needs_hash?: boolean
    /** Up to 16 other sources from which this login has sent the same size and fingerprint. Only for a new or changed file with a local_path. */
    earlier?: Array<{
      source: string
      local_path: string
      file_id: number
    }>
  }
  Link: {
    id: number
    /** The name of the file or folder. Only the list of links has it. */
    name?: string
    /** true = the link does not open until its file or folder is restored. Only the list of links has it. */
    in_trash?: boolean
    /** The URL to share. null = the secret that made it has changed; the link still works. */
    url: string | null
    file_id: number | null
    folder_id: number | null
    created_at: string
    expires_at: string
    has_password: boolean
    /** true = guests get the files as they are. Otherwise positions are overwritten, and sidecars with positions are left out. */
    with_location: boolean
  }
  Unlocked: {
    /** Add it as ?ticket= to the link's URLs. */
    ticket: string
    /** One day from now. */
    expires_at: string
  }
  PublicFolder: {
    name: string
    folders: Array<{
      id: number
      name: string
      url: string
    }>
    files: Array<Schemas['PublicFile']>
    /** Path of the next page; null = this is the last page. */
    next_url: string | null
  }
  PublicFile: {
    id: number
    file_name: string
    file_size: number
    mime_type: string | null
    file_type: 'video' | 'audio' | 'document' | 'image'
    /** In seconds. */
    duration: number | null
    stream_url: string
  }
  Deleted: {
    message: string
    /** Number of deleted files. */
    deleted: number
    /** IDs of files that do not exist or belong to another user. */
    missing: Array<number>
    /** All files that were deleted, with their subtitles. */
    ids: Array<number>
  }
  Moved: {
    message: string
    /** Number of moved files. */
    moved: number
    /** IDs of files that do not exist or belong to another user. */
    missing: Array<number>
    /** All files that were moved, with their subtitles. Files that were in the folder already are left out. */
    ids: Array<number>
    /** The earlier name and folder (0 = the root folder) of each subtitle, picture or NFO file that has got another name, or was in another folder than its video. An undo needs them. Absent = none. */
    renamed?: Array<{
      id: number
      file_name: string
      folder_id: number
    }>
  }
  Storage: {
    /** Total size in bytes, without the trash. */
    total_size: number
    /** Always -1: there is no limit. */
    limit: number
    /** Number of files. */
    files: number
    by_type: {
      video: number
      audio: number
      document: number
      image: number
    }
    trash_size: number
  }
  BotInfo: {
    username: string
    name: string | null
    server_version: string
    /** false = the server does not reach Telegram, so the bot confirms no login. */
    telegram: boolean
  }
  Code: {
    /** Six digits. */
    code: string
    expires_at: string
    /** The secret to ask with; null without device_name. */
    device_code: string | null
    /** In seconds. */
    expires_in: number
    /** Minimum time between two requests, in seconds. */
    interval: number
    /** The number to show. The bot asks the user for it. null without device_name. */
    match: string | null
    bot_username: string | null
    bot_name: string | null
    /** Opens the bot with this code. */
    link: string | null
    /** What the login will be allowed to do. */
    scope: Schemas['Scope']
  }
  Pending: {
    status: 'pending'
    /** Minimum time between two requests, in seconds. */
    interval: number
  }
  Tokens: {
    access_token: string
    refresh_token: string
    token_type: 'bearer'
    /** Life of the access token, in seconds. */
    expires_in: number
    user: Schemas['User']
  }
  Pass: {
    access_token: string
    token_type: 'bearer'
    /** In seconds. The token also ends with the session. */
    expires_in: number
  }
  Auth: {
    access_token: string
    refresh_token: string
    token_type: 'bearer'
    /** Life of the access token, in seconds. */
    expires_in: number
    user: Schemas['User']
    session_id: number
    scope: Schemas['Scope']
  }
  /** The user whose account the link opens. */
  WebLinkPeek: {
    user: Schemas['User']
  }
  Health: {
    status: 'healthy'
  }
  Ready: {
    ready: boolean
    checks: Record<
      string,
      {
        ok: boolean
        detail: string
      }
    >
  }
  Node: {
    /** Name of the node, for people. */
    name: string
    /** The node's origin, as the client can reach it. */
    url: string
    /** Nodes on the same network have the same site. */
    site: string
    /** warming: the node has just joined; suspect: it may be gone; draining: it is shutting down. */
    state: 'alive' | 'warming' | 'suspect' | 'draining'
  }
  /** What a node can convert and is converting. Missing if the node has no ffmpeg. */
  Converter: {
    /** The version of ffmpeg. */
    ffmpeg: string
    /** The H.264 encoder; empty = none. */
    encoder: string
    /** Whether the node can map HDR to ordinary colours. */
    tone_map: boolean
    /** Seconds of 1080p that the encoder made in a second at the node's start; 0 = not measured. */
    speed: number
    /** The most pictures that the node converts at once. */
    pictures: number
    /** Size of the converted segments on the node's disk. */
    disk_bytes: number
    jobs: Array<{
      file: number
      version: string
      /** false = the picture is copied. */
      picture: boolean
      viewers: number
      processes: number
    }>
  }
  /** The memory cache or disk cache of a node. Sizes are in bytes. */
  Tier: {
    bytes: number
    /** Part of `bytes` that always stays: the start and the index of films. */
    pinned: number
    /** The maximum size. */
    size: number
    /** true = the cache stores nothing new, because the disk is full or broken. */
    paused: boolean
  }
  Bot: {
    id: number
    username: string | null
    /** true for the bot that people write to. */
    main: boolean
    /** resting: the bot must wait because Telegram said so, or it will soon connect again; out: the bot cannot be used until the settings change. */
    state: 'ready' | 'connecting' | 'resting' | 'out'
    resting_until: string | null
    /** Number of connections to Telegram. */
    lanes: number
  }
  /** How fast the node responds when the node that was asked requests film data from it. */
  Line: {
    /** false = the node currently gets no requests for film data. */
    ready: boolean
    /** Seconds until stored data starts to arrive, 95th percentile; 0 = unknown. */
    hit: number
    /** The same for data that the node must first load. */
    filling: number
    /** In bytes per second; 0 = unknown. */
    rate: number
  }
  /** What other nodes know about the node. The fields from started_at on are the node's own report; they are missing if it does not respond. */
  NodeStatus: {
    /** Empty if the node runs alone. */
    id: string
    /** true = the node has announced that it shuts down, so it has not died. */
    drained?: boolean
    name: string
    url: string
    site: string
    state: 'alive' | 'warming' | 'suspect' | 'draining' | 'gone'
    version: string
    /** true = the node is the leader and has the library. */
    leads: boolean
    /** Address for requests from other nodes. */
    address: string
    /** When the node joined, or when it left. */
    since: string
    /** Relative amount of data that the node stores for the cluster, 0 to 8. */
    weight: number
    /** The part of all film data that the node stores for the cluster, 0 to 1. */
    share: number
    /** true = the node sees the same cluster as the node that was asked. */
    agrees: boolean
    /** Duration of the last request to the node, in seconds. */
    rtt: number | null
    /** null = no film data was requested from the node. */
    line: Schemas['Line'] | null
    started_at?: string
    /** How many seconds the node's clock was behind Telegram's at the last check. Less than 2 s counts as 0. */
    clock_skew?: number
    /** Number of open file streams. */
    streams?: number
    event_streams?: number
    memory?: Schemas['Tier']
    /** null = the node has no disk cache. */
    disk?: Schemas['Tier'] | null
    /** Number of chunks that are being loaded. */
    loading?: number
    /** Number of chunks that wait to be loaded. */
    queued?: number
    converter?: Schemas['Converter']
    /** Why the node has the data on its disk, in bytes of disk space. Missing if the node has no disk cache. */
    disk_use?: {
      /** Part of the disk cache that viewers have read. */
      read: number
      /** Part of the disk cache that was fetched ahead and is not read yet. */
      filled: number
      /** Files that people keep at home. They are not part of the disk cache. */
      kept: number
      /** Free space of the file system. */
      free: number
    }
    /** Bytes of files that the node has sent to clients since its start. */
    sent?: {
      bytes: number
      /** Part of `bytes` that a cache of the site had before the stream asked for it. */
      from_cache: number
    }
    /** Number of 1 MiB chunks that the node has read since its start, by source. */
    served?: {
      memory: number
      disk: number
      /** Chunks from other nodes. */
      nodes: number
      telegram: number
    }
    bots?: Array<Schemas['Bot']>
    /** Problems that the node cannot solve by itself. */
    alarms?: Array<{
      kind:
        | 'ids'
        | 'views'
        | 'hops'
        | 'catalogs'
        | 'wrong_library'
        | 'other_version'
        | 'unreachable'
        | 'sums'
        | 'renewals'
        | 'one_way'
        | 'channel'
        | 'same_bot'
        | 'auto_delete'
        | 'public_channel'
        | 'no_volume'
        | 'other_leader'
        | 'other_database'
        | 'backup'
        | 'old_key'
        | 'other_library'
        | 'channel_size'
        | 'disk_full'
        | 'cache_lost'
        | 'channel_lost'
        | 'attached_lost'
        | 'attached_failing'
        | 'held_files'
        | 'stalls'
        | 'https'
        | 'settings'
        | 'old_settings'
      /** What is wrong and what to do. */
      text: string
      since: string
    }>
  }
  /** The cluster as the node that was asked sees it. */
  Cluster: {
    /** Number of reachable nodes, including the node that was asked. */
    here: number
    /** Number of all known nodes. For example, a node without a connection to two others sees 1 of 3. */
    known: number
    /** How often the leader has changed. */
    epoch: number
    /** true = all reachable nodes see the same cluster. */
    agree: boolean
    /** Addresses at which a node should respond but does not. */
    missing: Array<{
      address: string
      why: string
      since: string
    }>
    /** When another node may become the leader if the current one does not renew its lease. null = no node leads, or the leader keeps this right until its process ends. */
    expires: string | null
    /** The parts of films that are read most on all nodes, up to 10. */
    hottest: Array<{
      /** ID of the film's message in the storage channel. */
      message: number
      /** The position of the part in the film, in MiB. */
      chunk: number
      /** How often viewers have read chunks of this part in the last 10 minutes. */
      reads: number
      /** Number of nodes that store some of it. */
      copies: number
    }>
    /** What happened to nodes and bots, as the node that was asked noticed it: the last 100 events, newest first. */
    events: Array<{
      at: string
      kind: 'node' | 'leader' | 'ring' | 'bot'
      text: string
    }>
  }
  Status: {
    /** All nodes. The node that was asked is the first one. */
    nodes: Array<Schemas['NodeStatus']>
    cluster: Schemas['Cluster']
    /** All that is wrong now. kind, node_id and subject identify a problem while it lasts. */
    problems?: Array<{
      /** The kind of an alarm, or not_ready, node_silent, node_stopped, node_missing, disk_paused, bot_out, bot_resting or files_missing. */
      kind: string
      /** Name of the node that has the problem; empty for a check, an address or missing files. */
      node: string
      node_id: string
      /** The check, bot or address, if the kind has several. */
      subject: string
      text: string
      since?: string
      /** When the problem ends by itself. */
      until?: string
    }>
    /** Name of the database; empty while the library is unavailable. */
    database: string
    /** Number of files outside the trash that Telegram no longer has, without attached ones and those of removed people. Absent while the library is unavailable. */
    missing_files?: number
    /** true = all checks have passed. */
    ready: boolean
    /** The result of /ready on the node that was asked. */
    checks: Record<
      string,
      {
        ok: boolean
        detail: string
      }
    >
    /** Number of tasks that are still to be done; null while the library is unavailable. */
    jobs: {
      /** Messages that the bot still has to send. */
      replies: number
      /** Messages that still have to be deleted from the storage channel. */
      deletions: number
      thumbnails: number
    } | null
  }
  Account: {
    id: number
    telegram_id: number
    username: string | null
    first_name: string | null
    last_name: string | null
    created_at: string
    last_active: string
    admin: boolean
    /** true = the person may not use the library now. Their files are still there. Absent otherwise. */
    removed?: boolean
    storage: Schemas['Storage']
  }
  Backup: {
    recovery_key: string
    /** When the newest backup was made. null = none yet, or none since a restore or a change of the bot. */
    made_at: string | null
    /** A backup is being made. */
    busy: boolean
    /** Why the last backup has failed, or why this node makes none, or why the backups of an older key are still there. */
    problem: string | null
    /** The storage channel may still have backups that an older key opens. */
    changing_key: boolean
    /** The names of the nodes that have the newest backup on their disks. */
    nodes: Array<string>
  }
  NewKey: {
    recovery_key: string
    /** The names of the secret settings that the backups contain. */
    secrets: Array<string>
  }
  ChangeKey: {
    recovery_key: string
  }
  Accounts: {
    users: Array<Schemas['Account']>
    total: number
    page: number
    per_page: number
  }
  /** Data of the event `file`. */
  FileEvent: {
    action: 'added' | 'changed' | 'removed'
    id: number
    file: Schemas['File'] | null
  }
  /** Data of the event `folder`. */
  FolderEvent: {
    action: 'added' | 'changed' | 'removed'
    id: number
    folder: Schemas['Folder'] | null
  }
  /** Data of the event `session`. */
  SessionEvent: {
    id: number
    ended: boolean
  }
  GenerateCode: {
    /** Plain text that the bot shows to the user. Only the first 64 characters are used. Empty = the name of the browser and its system. */
    device_name?: string
    client?: string
    /** What the device asks for. The bot shows it to the user. Default: all. */
    scope?: Schemas['Scope']
  }
  /** Either device_code or code is required. */
  VerifyCode: {
    device_code?: string
    code?: string
    /** How many seconds the server may hold the request. */
    wait?: number
  }
  TypeCode: {
    /** The six digits that the bot has sent after /login. */
    code: string
  }
  /** Not needed if the request has the refresh cookie. */
  Refresh: {
    refresh_token?: string
    /** Old name of refresh_token. */
    refreshToken?: string
  }
  WebLink: {
    key: string
    /** true = only return whose account the link opens. The link stays valid. */
    peek?: boolean
  }
  /** Fields that are null or missing stay unchanged. */
  ChangeFile: {
    file_name?: string | null
    /** 0 = the root folder. */
    folder_id?: number | null
    /** Each person has their own favourites, also among shared files. */
    favorite?: boolean | null
    /** true = a rename or a move fails with name_taken if another file in the folder has the name, in any case of letters. */
    refuse_taken?: boolean
    /** true = the subtitles, artwork and NFO files of a video are changed with it. */
    with_subtitles?: boolean
  }
  /** The IDs, as an array or in the field ids. */
  BatchIDs:
    | Array<number>
    | {
        ids?: Array<number>
        /** true = the subtitles, artwork and NFO files of a video are changed with it. */
        with_subtitles?: boolean
        /** For files: true = the folders of their film, series or album go along if they are empty then. A folder stays if it is shared, linked, chosen for a child, kept at home, or gets files from a channel, the bot, an unfinished upload, or uploads that have followed it to another place. */
        with_folders?: boolean
        /** For files: true = they belong to the user's last deletion, if that has begun less than a minute ago. */
        continues?: boolean
      }
  BatchMove: {
    ids?: Array<number>
    /** null or 0 = the root folder. */
    folder_id?: number | null
    /** true = the subtitles, artwork and NFO files of a video are changed with it. */
    with_subtitles?: boolean
  }
  /** A correction stays with each video under any name and in any folder. Files that are no videos are ignored: companions follow their videos. */
  Regroup: {
    /** Own files. Episodes and parts without a number are numbered in this order. */
    file_ids: Array<number>
    /** One of the user's works; or a title, for which a work is added if there is none; none = the videos are clips; automatic = their names decide again. */
    to:
      | {
          work_id: number
        }
      | {
          kind: 'film' | 'series'
          title: string
          year?: number
        }
      | ('none' | 'automatic')
    /** Missing = each video keeps its role if the work can have it. */
    role?: 'version' | 'part' | 'episode' | 'special' | 'extra'
    /** Missing = each episode keeps its season. */
    season?: number
    /** The number of the first video; the others follow. Missing = each episode keeps its number. */
    episode?: number
  }
  Regrouped: {
    /** The chosen work; null for none and automatic. */
    work_id: number | null
  }
  /** Missing marks stay unchanged. IDs of files that the user cannot see are ignored. */
  BatchMark: {
    ids: Array<number>
    favorite?: boolean
    /** true = watched to the end; false = the playback position is deleted. */
    watched?: boolean
  }
  AddFolder: {
    name: string
    /** null or 0 = the root folder. */
    parent_id?: number | null
  }
  /** Fields that are null or missing stay unchanged. */
  ChangeFolder: {
    name?: string | null
    /** 0 = the root folder. */
    parent_id?: number | null
  }
  SetShares: {
    shares: Array<Schemas['FolderShare']>
  }
  SetThumbnail: {
    /** A JPEG in base64, at most 1920 pixels wide and high. */
    jpeg: string
  }
  Prepare: {
    /** The position in seconds from which the file will be played. Default: where the user has stopped. */
    position?: number | null
    /** true: the app shows the film's page, or has it first in Continue watching. The server prepares only the newest such film, and none with FILL=off. */
    on_page?: boolean
  }
  PrepareFiles: {
    file_ids: Array<number>
  }
  GiveTicket: {
    /** What the URL is for. A URL for cast ends with the file name, because players show it. */
    purpose?: 'play' | 'download' | 'cast'
  }
  /** At least one ID, and at most 1000 files and 1000 folders. */
  Restore: {
    file_ids?: Array<number>
    folder_ids?: Array<number>
  }
  Share: {
    /** true = replace an existing link by a new one. */
    rotate?: boolean
  }
  AddLink:
    | {
        file_id: number
        /** In seconds from now; default 30 days. */
        expires_in?: number
        /** Empty = no password. */
        password?: string
        /** As in Link; default false. */
        with_location?: boolean
      }
    | {
        folder_id: number
        /** In seconds from now; default 30 days. */
        expires_in?: number
        /** Empty = no password. */
        password?: string
        /** As in Link; default false. */
        with_location?: boolean
      }
  ChangeLink: {
    /** In seconds from now. */
    expires_in?: number
    /** As in Link. */
    with_location?: boolean
    /** Empty = no password. */
    password?: string
  }
  LogoutAll: {
    /** true = also delete the user's app passwords. */
    app_passwords?: boolean
  }
  Unlock: {
    /** For the form: what follows the link's path in the page to return to, such as /files/7. Other values are ignored. */
    next?: unknown
    password: string
  }
  Connection: {
    /** False: only cached bytes can be played. */
    telegram: boolean
  }
  HTTPSOrigin: {
    /** The first that has HTTPS: the origin of the request, the node's own name, WEB_BASE_URL, another node of its site. null = none has. */
    origin: string | null
  }
  Cached: {
    /** Of the file, in bytes. */
    size: number
    /** In ascending order. A range does not include the byte at its end. */
    ranges: Array<{
      start: number
      end: number
    }>
    /** As in Connection. */
    telegram: boolean
    /** Bytes a second that the site's downloads from Telegram reach; 0 = unknown. */
    rate: number
  }
  Keyframes: {
    /** Seconds to seek to, in ascending order and at least 2 s apart. Each is 0.1 s after a keyframe. The film's beginning is left out. */
    times: Array<number>
    /** For each time, the byte of the file at which its keyframe lies. */
    offsets: Array<number>
  }
  SaveProgress: {
    /** In seconds. */
    position: number
    /** In seconds. */
    duration?: number | null
    completed?: boolean | null
    /** True: nothing is saved. The report only says that the player is open at this position, so that the site continues to fetch ahead. */
    keepalive?: boolean
    /** True: a smaller version plays in this file's place because a line is slow, so the site fetches nothing ahead in this file. */
    other_version?: boolean
    /** Who has watched: the ID of the user, and for a profile a slash and its ID. If the login now has another viewer, the answer is 403. */
    viewer?: string
    /** Time of the position on the client. The server ignores a position that is older than the last saved one. */
    at?: string | null
    /** True: `at` is by the server's clock, which the header `Date` tells. A report that is over a minute old then counts as played at that time, and not when it arrives. */
    server_time?: boolean
  }
  SaveProgressOf: {
    file_id: number
    /** In seconds. */
    position: number
    /** In seconds. */
    duration?: number | null
    completed?: boolean | null
    /** Time of the position on the client. The server ignores a position that is older than the last saved one. */
    at?: string | null
    /** True: `at` is by the server's clock, which the header `Date` tells. A report that is over a minute old then counts as played at that time, and not when it arrives. */
    server_time?: boolean
  }
}

export interface Operations {
  /** Get the bot that confirms logins. */
  'GET /api/auth/bot-info': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['BotInfo']
  }
  /** Get the bot that confirms logins. */
  'GET /api/auth/bot/info': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['BotInfo']
  }
  /** Start a login: create a code for the bot. A device that sends device_name gets a device_code to ask with, and a number to show (match). */
  'POST /api/auth/code/generate': {
    path: undefined
    query: undefined
    body: Schemas['GenerateCode'] | undefined
    answer: Schemas['Code']
  }
  /** Start a login: create a code for the bot. A device that sends device_name gets a device_code to ask with, and a number to show (match). */
  'POST /api/auth/generate-code': {
    path: undefined
    query: undefined
    body: Schemas['GenerateCode'] | undefined
    answer: Schemas['Code']
  }
  /** Ask whether the login has been confirmed. The request is held for up to `wait` seconds. */
  'POST /api/auth/code/verify': {
    path: undefined
    query: undefined
    body: Schemas['VerifyCode']
    answer: Schemas['Auth'] | Schemas['Pending']
  }
  /** Ask whether the login has been confirmed. The request is held for up to `wait` seconds. */
  'POST /api/auth/verify-code': {
    path: undefined
    query: undefined
    body: Schemas['VerifyCode']
    answer: Schemas['Auth'] | Schemas['Pending']
  }
  /** Log in with a code from the bot that the user typed on this device. The request is held for up to 25 s while the bot asks the user for confirmation. It may be sent again. */
  'POST /api/auth/code': {
    path: undefined
    query: undefined
    body: Schemas['TypeCode']
    answer: Schemas['Auth']
  }
  /** Log in with the bot's one-time link, or only see whose account it opens. */
  'POST /api/auth/web-link': {
    path: undefined
    query: undefined
    body: Schemas['WebLink']
    answer: Schemas['Auth'] | Schemas['WebLinkPeek']
  }
  /** Get new tokens for a refresh token. The old refresh token becomes invalid; for 30 s it still returns the same new one. */
  'POST /api/auth/refresh': {
    path: undefined
    query: undefined
    body: Schemas['Refresh'] | undefined
    answer: Schemas['Tokens']
  }
  /** Get an access token for other nodes, for a page of this server. Other nodes never get the page's cookies. */
  'POST /api/auth/pass': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Pass']
  }
  /** End the session of this request. */
  'POST /api/auth/logout': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Message']
  }
  /** End all sessions of the user. */
  'POST /api/auth/logout-all': {
    path: undefined
    query: undefined
    body: Schemas['LogoutAll'] | undefined
    answer: Schemas['Message']
  }
  /** Get the logged-in user. */
  'GET /api/auth/me': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['User']
  }
  /** List the user's sessions, the last used first. */
  'GET /api/auth/sessions': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['Session']>
  }
  /** End one session and its tickets. */
  'DELETE /api/auth/sessions/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Log in with the init data of a Telegram Mini App. The data works once, within 5 minutes. */
  'POST /api/auth/telegram': {
    path: undefined
    query: undefined
    body: Schemas['MiniApp']
    answer: Schemas['Auth']
  }
  /** List the user's app passwords, newest first. */
  'GET /api/auth/app-passwords': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['AppPassword']>
  }
  /** Create a password for a player or another program. Its scope says what it may do. */
  'POST /api/auth/app-passwords': {
    path: undefined
    query: undefined
    body: Schemas['AddAppPassword']
    answer: Schemas['NewAppPassword']
  }
  /** Delete an app password, and end its tickets and the logins that apps have begun with it. */
  'DELETE /api/auth/app-passwords/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Choose the profile of this login, and get new tokens. */
  'POST /api/auth/profile': {
    path: undefined
    query: undefined
    body: Schemas['SwitchProfile']
    answer: Schemas['Switched']
  }
  /** Say whether this login locks by itself, and that a page of it is open. */
  'PUT /api/auth/lock': {
    path: undefined
    query: undefined
    body: Schemas['PageReport']
    answer: Schemas['Lock']
  }
  /** Set or remove the PIN that is needed to leave a child's profile. */
  'PUT /api/auth/pin': {
    path: undefined
    query: undefined
    body: Schemas['SetPIN']
    answer: undefined
  }
  /** List the user's profiles, the oldest first. */
  'GET /api/profiles': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['Profile']>
  }
  /** Add a profile. */
  'POST /api/profiles': {
    path: undefined
    query: undefined
    body: Schemas['AddProfile']
    answer: Schemas['Profile']
  }
  /** Change a profile. */
  'PATCH /api/profiles/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['ChangeProfile']
    answer: Schemas['Profile']
  }
  /** Delete a profile with its progress, favourites and languages. */
  'DELETE /api/profiles/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** List files: those in the root folder by default, or those in all folders with search, file_type, favorite, watched or at_home. */
  'GET /api/files': {
    path: undefined
    query: {
      folder_id?: number
      file_type?: string
      search?: string
      favorite?: '0' | '1'
      watched?: '0' | '1'
      kept_first?: '0' | '1'
      at_home?: '0' | '1'
      min_size?: number
      max_size?: number
      recursive?: '0' | '1'
      hide_subtitles?: '0' | '1'
      hide_companions?: '0' | '1'
      photos?: '0' | '1'
      hide_works?: '0' | '1'
      hide_episodes?: '0' | '1'
      sort?: 'created_at' | 'name' | 'title' | 'size' | 'duration' | 'watched_at' | 'taken_at'
      order?: 'asc' | 'desc'
      page?: number
      per_page?: number
      cursor?: string
      fields?: 'id'
      ids?: Array<number>
    }
    body: undefined
    answer: Schemas['FileList']
  }
  /** List the newest files. */
  'GET /api/files/recent': {
    path: undefined
    query: { limit?: number }
    body: undefined
    answer: Schemas['FileList']
  }
  /** List files that the user has started to watch, the last watched first. Only files of at least 5 minutes. */
  'GET /api/files/continue-watching': {
    path: undefined
    query: { limit?: number }
    body: undefined
    answer: Schemas['FileList']
  }
  /** Get how much storage the user's files need. */
  'GET /api/files/storage': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Storage']
  }
  /** List the user's duplicates: groups of files that are the same Telegram document. */
  'GET /api/files/duplicates': {
    path: undefined
    query: { page?: number; per_page?: number }
    body: undefined
    answer: Array<Schemas['Duplicate']>
  }
  /** List what the user may want to tidy up among their own files. */
  'GET /api/tidy': {
    path: undefined
    query: {
      kind?: 'equal' | 'versions' | 'missing' | 'unreadable' | 'gaps'
      page?: number
      per_page?: number
    }
    body: undefined
    answer: Schemas['TidyList']
  }
  /** Move files to the trash, but only if Telegram has the files that stay in their place. */
  'POST /api/files/delete-copies': {
    path: undefined
    query: undefined
    body: Schemas['Copies']
    answer: Schemas['Deleted']
  }
  /** Move several files to the trash, or delete files in the trash permanently. */
  'POST /api/files/batch-delete': {
    path: undefined
    query: { from_trash?: '0' | '1' }
    body: Schemas['BatchIDs']
    answer: Schemas['Deleted']
  }
  /** Move several files to another folder. */
  'POST /api/files/batch-move': {
    path: undefined
    query: undefined
    body: Schemas['BatchMove']
    answer: Schemas['Moved']
  }
  /** Mark several files as favourites or as watched, for this user only. */
  'POST /api/files/batch-mark': {
    path: undefined
    query: undefined
    body: Schemas['BatchMark']
    answer: Schemas['Message']
  }
  /** Get one file. */
  'GET /api/files/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['File']
  }
  /** Rename or move a file, or mark it as a favourite. */
  'PATCH /api/files/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['ChangeFile']
    answer: Schemas['File']
  }
  /** Move a file to the trash, or delete it permanently. */
  'DELETE /api/files/{id}': {
    path: { id: number }
    query: { permanent?: '0' | '1'; from_trash?: '0' | '1' }
    body: undefined
    answer: Schemas['Message']
  }
  /** Get an M3U playlist with one file, for any player. Its URL needs no login for some hours. */
  'GET /api/files/{id}/playlist.m3u8': {
    path: { id: number }
    query: { start?: number; subtitle?: number }
    body: undefined
    answer: undefined
  }
  /** Get the same playlist as playlist.m3u8. Kodi needs this one, because it treats each URL that ends with .m3u8 as HLS. */
  'GET /api/files/{id}/playlist.m3u': {
    path: { id: number }
    query: { start?: number; subtitle?: number }
    body: undefined
    answer: undefined
  }
  /** Get the file that comes next according to the file names: the next episode of a series or the next track in the folder; null = none. */
  'GET /api/files/{id}/next': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['File'] | null
  }
  /** List the versions of a film or an episode, the best first. Saving a position in another version than the offered one makes the series continue in its language and quality. */
  'GET /api/files/{id}/versions': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['FileVersionList']
  }
  /** Get the tracks and chapters of an MP4, Matroska or WebM film. Other files have none. */
  'GET /api/files/{id}/tracks': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Tracks']
  }
  /** Remember tracks for a film or for an episode's series, or a subtitle's delay. The profile's playback plans then have them on all devices. */
  'PATCH /api/files/{id}/tracks': {
    path: { id: number }
    query: undefined
    body: Schemas['ChooseTracks'] | undefined
    answer: undefined
  }
  /** Get the tracks of a film, and the steps in which this client tries to play it. */
  'GET /api/files/{id}/playback-plan': {
    path: { id: number }
    query: { can?: string; audio?: number; subtitle?: number; quality?: number }
    body: undefined
    answer: Schemas['PlaybackPlan']
  }
  /** Get a part of a converted film. Any node responds. */
  'GET /api/files/{id}/converted/{version}/{part}': {
    path: { id: number; version: string; part: string }
    query: { viewer?: string; start?: number; output?: string }
    body: undefined
    answer: undefined
  }
  /** Say that a player has stopped. Its conversion ends unless others watch the same version. */
  'POST /api/files/{id}/converted/stop': {
    path: { id: number }
    query: { viewer?: string }
    body: undefined
    answer: undefined
  }
  /** Say what a player does, so that administrators see its stalls and their cause. */
  'POST /api/files/{id}/playing': {
    path: { id: number }
    query: { state: 'loading' | 'playing' | 'paused' | 'stalled' | 'stopped' }
    body: undefined
    answer: undefined
  }
  /** Get a small picture of a keyframe near a second of a film, for seeking. It is made only from cached bytes. Any node responds. */
  'GET /api/files/{id}/previews/{seconds}': {
    path: { id: number; seconds: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Get a photo as a JPEG, for formats that the client cannot show, such as HEIC and TIFF. Any node responds. */
  'GET /api/files/{id}/picture': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Get the parts of a file that are on the disks of the client's site, and how fast the site gets the rest. */
  'GET /api/files/{id}/cached': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Cached']
  }
  /** Get the places of a film to which a seek needs few bytes from Telegram. */
  'GET /api/files/{id}/keyframes': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Keyframes']
  }
  /** List the subtitle files (srt, vtt, ass, ssa, sub with text) beside a film, sorted by label. */
  'GET /api/files/{id}/subtitles': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Array<Schemas['Subtitle']>
  }
  /** Store a subtitle file beside a film, under the film's name and its language. It replaces nothing. */
  'POST /api/files/{id}/subtitles': {
    path: { id: number }
    query: { name: string; language?: string }
    body: undefined
    answer: Schemas['Subtitle']
  }
  /** Get some seconds of a subtitle track inside a film. Any node responds, also without ffmpeg. */
  'GET /api/files/{id}/subtitles/{track}': {
    path: { id: number; track: number }
    query: { styled?: '0' | '1'; from?: number; to?: number }
    body: undefined
    answer: undefined
  }
  /** Get what players do by themselves for the login's profile. */
  'GET /api/playback-settings': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['PlaybackSettings']
  }
  /** Change the playback settings of the login's profile. */
  'PATCH /api/playback-settings': {
    path: undefined
    query: undefined
    body: Schemas['ChangePlaybackSettings']
    answer: Schemas['PlaybackSettings']
  }
  /** Choose the language in which the login's profile reads the apps. */
  'PUT /api/language': {
    path: undefined
    query: undefined
    body: Schemas['TextLanguage']
    answer: Schemas['TextLanguage']
  }
  /** Get the languages that the user prefers for sound and subtitles. */
  'GET /api/languages': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Languages']
  }
  /** Replace the languages that the user prefers. Playback plans choose the tracks by them. */
  'PUT /api/languages': {
    path: undefined
    query: undefined
    body: Schemas['SetLanguages']
    answer: Schemas['Languages']
  }
  /** Get a subtitle file of at most 8 MiB (ASS and SSA: 64 MiB) as WebVTT, whichever format it has. UTF-32, and UTF-16 without a byte order mark, get 422. */
  'GET /api/subtitles/{id}': {
    path: { id: number }
    query: { start?: number; styled?: '0' | '1' }
    body: undefined
    answer: undefined
  }
  /** Get a subtitle file as /api/subtitles/{id} does, but with times that fit a film. */
  'GET /api/subtitles/{id}/for/{film}': {
    path: { id: number; film: number }
    query: { start?: number; styled?: '0' | '1' }
    body: undefined
    answer: undefined
  }
  /** Get how far the user has watched a file. */
  'GET /api/files/{id}/progress': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Progress']
  }
  /** Save how far the user has watched a file. */
  'PUT /api/files/{id}/progress': {
    path: { id: number }
    query: undefined
    body: Schemas['SaveProgress']
    answer: Schemas['Progress']
  }
  /** Save how far the user has watched a file. */
  'POST /api/files/{id}/progress': {
    path: { id: number }
    query: undefined
    body: Schemas['SaveProgress']
    answer: Schemas['Progress']
  }
  /** Delete the saved position, and make all versions of the film or episode unwatched. */
  'DELETE /api/files/{id}/progress': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Remove the film, series or book of a file from Continue watching and Next up, until it is played again. */
  'POST /api/files/{id}/dismiss': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Count the marks that can be taken over from NFO files. */
  'GET /api/progress/from-nfo': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['NFOMarks']
  }
  /** Take over watched marks, positions and favourites from NFO files, for the current profile. */
  'POST /api/progress/from-nfo': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['NFOMarks']
  }
  /** Replace a file that was joined from pieces by these pieces. They get new IDs, and are not joined again by themselves. */
  'POST /api/files/{id}/separate': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Pieces']
  }
  /** Prepare a file that the user will probably play soon: load the parts that a player reads first. */
  'POST /api/files/{id}/prepare': {
    path: { id: number }
    query: undefined
    body: Schemas['Prepare'] | undefined
    answer: Schemas['Message']
  }
  /** Get the permission to read this file for some hours, for players that cannot log in. It ends with the session of this request. */
  'POST /api/files/{id}/ticket': {
    path: { id: number }
    query: undefined
    body: Schemas['GiveTicket'] | undefined
    answer: Schemas['Ticket']
  }
  /** Save how far the user has watched a file. */
  'POST /api/tv/progress': {
    path: undefined
    query: undefined
    body: Schemas['SaveProgressOf']
    answer: Schemas['Progress']
  }
  /** Get a home screen: started files, next episodes, new files, and the folders in the root folder. */
  'GET /api/tv/browse': {
    path: undefined
    query: { folder_limit?: number }
    body: undefined
    answer: Schemas['Browse']
  }
  /** Check whether anything has changed, for clients without an event stream. */
  'GET /api/tv/revision': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Revision']
  }
  /** List started files, like /api/files/continue-watching. */
  'GET /api/tv/continue': {
    path: undefined
    query: { limit?: number }
    body: undefined
    answer: Array<Schemas['File']>
  }
  /** List the newest files, like /api/files/recent. */
  'GET /api/tv/recent': {
    path: undefined
    query: { limit?: number }
    body: undefined
    answer: Array<Schemas['File']>
  }
  /** Find files and folders by words from their names, in any order. */
  'GET /api/tv/search': {
    path: undefined
    query: { q: string; limit?: number }
    body: undefined
    answer: Schemas['Found']
  }
  /** List the films, series and albums of which the user sees a playable file. */
  'GET /api/works': {
    path: undefined
    query: {
      kind?: 'film' | 'series' | 'album'
      genre?: string
      year_from?: number
      year_to?: number
      unwatched?: '0' | '1'
      watched?: '0' | '1'
      favorite?: '0' | '1'
      folder_id?: number
      file_type?: string
      min_size?: number
      max_size?: number
      at_home?: '0' | '1'
      search?: string
      person?: string
      collection?: number
      like?: number
      artist?: string
      group?: 'artist'
      sort?: 'title' | 'added' | 'year' | 'artist' | 'rating' | 'length'
      sections?: '0' | '1'
      offset?: number
      cursor?: string
      limit?: number
    }
    body: undefined
    answer: Schemas['WorkList']
  }
  /** Say to which film or series some videos belong. */
  'POST /api/works/regroup': {
    path: undefined
    query: undefined
    body: Schemas['Regroup']
    answer: Schemas['Regrouped']
  }
  /** List the genres and years of the works that the user sees. */
  'GET /api/works/filters': {
    path: undefined
    query: { kind?: 'film' | 'series' | 'album' }
    body: undefined
    answer: Schemas['WorkFilters']
  }
  /** Count the films and series without a minimum age in and below some folders. */
  'GET /api/works/unrated': {
    path: undefined
    query: { folder_ids?: string }
    body: undefined
    answer: Schemas['UnratedWorks']
  }
  /** Set the minimum age of several works. Only their owner can. */
  'POST /api/works/batch-age': {
    path: undefined
    query: undefined
    body: Schemas['SetWorkAges']
    answer: Schemas['WorkIDs']
  }
  /** Get a film, a series or an album with the files of it that the user sees. */
  'GET /api/works/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['WorkView']
  }
  /** Set the poster and the plot of a work. Only its owner can. */
  'PATCH /api/works/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['DescribeWork']
    answer: undefined
  }
  /** Get a picture of a work. Take its URL from poster_url, backdrop_url, logo_url or picture_url. */
  'GET /api/works/{id}/pictures/{name}': {
    path: { id: number; name: string }
    query: { v?: string }
    body: undefined
    answer: undefined
  }
  /** Set the minimum age of a work. Only its owner can. */
  'PUT /api/works/{id}/age': {
    path: { id: number }
    query: undefined
    body: Schemas['SetWorkAge']
    answer: undefined
  }
  /** List the series that the files directly in a folder form, or all files that the user may see. */
  'GET /api/series': {
    path: undefined
    query: { folder_id?: number; at_home?: '0' | '1'; limit?: number; offset?: number }
    body: undefined
    answer: Array<Schemas['Series']>
  }
  /** Get a series with its episodes in all folders that the user may see. */
  'GET /api/series/{key}': {
    path: { key: string }
    query: undefined
    body: undefined
    answer: Schemas['SeriesView']
  }
  /** Search TMDB and TVmaze for a film or a series. Only its owner can. */
  'POST /api/works/{id}/candidates': {
    path: { id: number }
    query: undefined
    body: Schemas['FindCandidates']
    answer: Schemas['Candidates']
  }
  /** Choose which entry of a provider describes a work. Only its owner can. */
  'PUT /api/works/{id}/match': {
    path: { id: number }
    query: undefined
    body: Schemas['SetMatch']
    answer: undefined
  }
  /** Get which works of the user may be looked up. */
  'GET /api/lookups': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Lookups']
  }
  /** Choose which works of the user may be looked up. */
  'PUT /api/lookups': {
    path: undefined
    query: undefined
    body: Schemas['SetLookups']
    answer: Schemas['Lookups']
  }
  /** Get the settings of look-ups at TMDB and TVmaze. */
  'GET /api/admin/lookups': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['LookupSettings']
  }
  /** Switch look-ups on or off, and change their settings. */
  'PUT /api/admin/lookups': {
    path: undefined
    query: undefined
    body: Schemas['SetLookupSettings']
    answer: Schemas['LookupSettings']
  }
  /** List the lists of the current profile. */
  'GET /api/lists': {
    path: undefined
    query: { work_id?: number; file_id?: number }
    body: undefined
    answer: Schemas['Lists']
  }
  /** Make a playlist, empty or from an .m3u file. */
  'POST /api/lists': {
    path: undefined
    query: undefined
    body: Schemas['AddList']
    answer: Schemas['List']
  }
  /** Get a list with one page of its entries, in their order. */
  'GET /api/lists/{id}': {
    path: { id: number }
    query: { series_and_albums?: boolean; cursor?: string; limit?: number }
    body: undefined
    answer: Schemas['ListView']
  }
  /** Rename a playlist. */
  'PATCH /api/lists/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['RenameList']
    answer: Schemas['List']
  }
  /** Delete a playlist. Its files stay. */
  'DELETE /api/lists/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Add works or files at the end of a list. */
  'POST /api/lists/{id}/items': {
    path: { id: number }
    query: undefined
    body: Schemas['AddListItems']
    answer: Schemas['Message']
  }
  /** Move an entry to another position. */
  'PATCH /api/lists/{id}/items': {
    path: { id: number }
    query: undefined
    body: Schemas['MoveListItem']
    answer: undefined
  }
  /** Remove a work or a file from a list. */
  'DELETE /api/lists/{id}/items': {
    path: { id: number }
    query: { work_id?: number; file_id?: number }
    body: undefined
    answer: undefined
  }
  /** Get the files that play for a list, at most 500. */
  'GET /api/lists/{id}/queue': {
    path: { id: number }
    query: { from?: number; shuffle?: boolean }
    body: undefined
    answer: Schemas['ListQueue']
  }
  /** Read an .m3u or .m3u8 file, and find the files that it names in the library. */
  'GET /api/files/{id}/entries': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['PlaylistFile']
  }
  /** List what the user keeps at home, with its progress. */
  'GET /api/keeps': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['KeepList']
  }
  /** Keep a file, a folder, a season, a series or a list at home. */
  'POST /api/keeps': {
    path: undefined
    query: undefined
    body: Schemas['AddKeep']
    answer: Schemas['Keep']
  }
  /** Change how much each site may keep. */
  'PUT /api/keeps/limit': {
    path: undefined
    query: undefined
    body: Schemas['SetKeepLimit']
    answer: undefined
  }
  /** Stop keeping. Administrators can also end other people's keeps. */
  'DELETE /api/keeps/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** List the albums that the tags of the songs form, sorted by artist, year and name. */
  'GET /api/albums': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['Album']>
  }
  /** Get an album with its first 1000 songs in their order. */
  'GET /api/albums/{album}': {
    path: { album: string }
    query: undefined
    body: undefined
    answer: Schemas['AlbumView']
  }
  /** List the user's unfinished uploads. */
  'GET /api/uploads': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Uploads']
  }
  /** Begin an upload (tus 1.0.0). */
  'POST /api/uploads': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Upload']
  }
  /** Ask which files the library already has. */
  'POST /api/uploads/check': {
    path: undefined
    query: undefined
    body: Schemas['UploadCheck']
    answer: Schemas['CheckedFiles']
  }
  /** Let the server read a file from Telegram, past the caches, and store its hash. */
  'POST /api/uploads/read-back': {
    path: undefined
    query: undefined
    body: {
      file_id: number
    }
    answer: Schemas['ReadBack']
  }
  /** Ask what an upload still lacks. */
  'GET /api/uploads/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Upload']
  }
  /** Send the next bytes of an upload, any number of them (tus 1.0.0). */
  'PATCH /api/uploads/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Cancel an upload. */
  'DELETE /api/uploads/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Send whole parts of an upload, in any order. */
  'PUT /api/uploads/{id}/pieces/{offset}': {
    path: { id: number; offset: number }
    query: undefined
    body: undefined
    answer: Schemas['Upload']
  }
  /** Wait until the complete segments of an upload are posted. */
  'POST /api/uploads/{id}/finish': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Upload']
  }
  /** List folders by name: those in the root folder, those in parent_id, or all. */
  'GET /api/folders': {
    path: undefined
    query: {
      parent_id?: number
      all?: '0' | '1'
      limit?: number
      offset?: number
      name?: string
      search?: string
      ids?: Array<number>
    }
    body: undefined
    answer: Array<Schemas['Folder']>
  }
  /** Create a folder. */
  'POST /api/folders': {
    path: undefined
    query: undefined
    body: Schemas['AddFolder']
    answer: Schemas['Folder']
  }
  /** Get all folders as a tree. */
  'GET /api/folders/tree': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['Tree']>
  }
  /** Move several folders with their contents to the trash. A folder that does not exist is not an error. */
  'POST /api/folders/batch-delete': {
    path: undefined
    query: undefined
    body: Schemas['BatchIDs']
    answer: Schemas['Message']
  }
  /** Move several folders into another one: all of them or none. */
  'POST /api/folders/batch-move': {
    path: undefined
    query: undefined
    body: Schemas['BatchMove']
    answer: Schemas['Message']
  }
  /** Get an M3U playlist with the first 2,000 films and tracks of a folder, sorted by name. If there are more, its name ends with (1-2000). See /api/files/{id}/playlist.m3u8. */
  'GET /api/folders/{id}/playlist.m3u8': {
    path: { id: number }
    query: { recursive?: '0' | '1' }
    body: undefined
    answer: undefined
  }
  /** Get the same playlist as playlist.m3u8, for Kodi. */
  'GET /api/folders/{id}/playlist.m3u': {
    path: { id: number }
    query: { recursive?: '0' | '1' }
    body: undefined
    answer: undefined
  }
  /** Get a folder with its contents and the path to it. */
  'GET /api/folders/{id}': {
    path: { id: number }
    query: { per_page?: number; cursor?: string }
    body: undefined
    answer: Schemas['FolderView']
  }
  /** Rename or move a folder. */
  'PATCH /api/folders/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['ChangeFolder']
    answer: Schemas['Folder']
  }
  /** Move a folder with its contents to the trash, or delete it permanently. A member only takes the top folder of a share off their own list; /api/trash/restore puts it back. */
  'DELETE /api/folders/{id}': {
    path: { id: number }
    query: { move_files_to?: number; permanent?: '0' | '1'; from_trash?: '0' | '1' }
    body: undefined
    answer: Schemas['Message']
  }
  /** List with whom a folder is shared. Only for its owner. */
  'GET /api/folders/{id}/shares': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Array<Schemas['FolderShare']>
  }
  /** Replace the shares of a folder. Only for its owner. The streams of a share that ends stop within a minute. */
  'PUT /api/folders/{id}/shares': {
    path: { id: number }
    query: undefined
    body: Schemas['SetShares']
    answer: Array<Schemas['FolderShare']>
  }
  /** Get the folder that receives the files which the user sends to the bot. */
  'GET /api/bot-folder': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['BotFolder']
  }
  /** Choose that folder. */
  'PUT /api/bot-folder': {
    path: undefined
    query: undefined
    body: Schemas['SetBotFolder']
    answer: Schemas['BotFolder']
  }
  /** List the Telegram channels that the user has attached, and those that the user can attach. */
  'GET /api/channels': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['ChannelList']
  }
  /** Show the files of a Telegram channel as a folder. */
  'POST /api/channels': {
    path: undefined
    query: undefined
    body: Schemas['AttachChannel']
    answer: Schemas['Channel']
  }
  /** Get an attached channel. */
  'GET /api/channels/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Channel']
  }
  /** Detach a channel. */
  'DELETE /api/channels/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Say whether a channel is for films or for photos. */
  'PUT /api/channels/{id}/content': {
    path: { id: number }
    query: undefined
    body: Schemas['SetChannelContent']
    answer: undefined
  }
  /** Read all posts of a channel again. */
  'POST /api/channels/{id}/scan': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['Channel']
  }
  /** List the other people who may use this library. */
  'GET /api/people': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['Person']>
  }
  /** Get a folder with its contents and the path to it. */
  'GET /api/tv/folder/{id}': {
    path: { id: number }
    query: { per_page?: number; cursor?: string }
    body: undefined
    answer: Schemas['FolderView']
  }
  /** Prepare several files that the user may play soon, for example all on one screen. */
  'POST /api/stream/prefetch': {
    path: undefined
    query: undefined
    body: Schemas['PrepareFiles']
    answer: Schemas['Message']
  }
  /** Read the bytes of a file, for a player. */
  'GET /api/stream/{id}': {
    path: { id: number }
    query: { download?: '0' | '1'; audio?: number }
    body: undefined
    answer: undefined
  }
  /** Read the bytes of a file, for a player. */
  'GET /api/stream/{id}/{name}': {
    path: { id: number; name: string }
    query: { download?: '0' | '1'; audio?: number }
    body: undefined
    answer: undefined
  }
  /** Download the bytes of a file as an attachment. */
  'GET /api/download/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Download up to 10,000 files and their subtitles as one ZIP file. An interrupted download cannot be continued. */
  'GET /api/archive': {
    path: undefined
    query: { file_ids?: Array<number>; folder_ids?: Array<number>; name?: string }
    body: undefined
    answer: undefined
  }
  /** Get a thumbnail of the file. */
  'GET /api/thumbnail/{id}': {
    path: { id: number }
    query: { w?: 160 | 320 | 640; in_trash?: boolean }
    body: undefined
    answer: undefined
  }
  /** Send a picture as the thumbnail of a video or image that has none. An existing thumbnail stays. */
  'PUT /api/thumbnail/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['SetThumbnail']
    answer: Schemas['File']
  }
  /** Get a thumbnail of the file. */
  'GET /api/stream/{id}/thumbnail': {
    path: { id: number }
    query: { w?: 160 | 320 | 640 }
    body: undefined
    answer: undefined
  }
  /** Get a public link to the file. It is created if there is none. */
  'POST /api/files/{id}/share': {
    path: { id: number }
    query: undefined
    body: Schemas['Share'] | undefined
    answer: Schemas['File']
  }
  /** Delete the link that POST has created. */
  'DELETE /api/files/{id}/share': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Schemas['File']
  }
  /** List deleted files and folders that can be restored, the last deleted first. */
  'GET /api/trash': {
    path: undefined
    query: { grouped?: boolean; deletion?: number; page?: number; per_page?: number }
    body: undefined
    answer: Schemas['Trash']
  }
  /** Permanently delete everything in the trash. */
  'DELETE /api/trash': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Message']
  }
  /** Restore files and folders from the trash. They return to their old folder, or to the root folder if that no longer exists. A folder whose name is taken gets a new name. */
  'POST /api/trash/restore': {
    path: undefined
    query: undefined
    body: Schemas['Restore']
    answer: Schemas['Restored']
  }
  /** List the user's valid public links, newest first. */
  'GET /api/links': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['Link']>
  }
  /** Create a public link to a file, or to a folder with everything in it. */
  'POST /api/links': {
    path: undefined
    query: undefined
    body: Schemas['AddLink']
    answer: Schemas['Link']
  }
  /** Change the expiry time, the password or with_location of a link. What the request leaves out stays. */
  'PATCH /api/links/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['ChangeLink']
    answer: Schemas['Link']
  }
  /** Delete a link permanently. A new link gets another token. */
  'DELETE /api/links/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Open a public link to a file or a folder. */
  'GET /api/public/{token}': {
    path: { token: string }
    query: {
      download?: '0' | '1'
      ticket?: string
      folder_id?: number
      per_page?: number
      cursor?: string
      step?: number
      minute?: number
    }
    body: undefined
    answer: Schemas['PublicFolder'] | undefined
  }
  /** Open a public link to a file or a folder. */
  'GET /api/public/{token}/{name}': {
    path: { token: string; name: string }
    query: {
      download?: '0' | '1'
      ticket?: string
      folder_id?: number
      per_page?: number
      cursor?: string
    }
    body: undefined
    answer: Schemas['PublicFolder'] | undefined
  }
  /** Open a public link to a file or a folder. */
  'GET /api/stream/s/{token}': {
    path: { token: string }
    query: {
      download?: '0' | '1'
      ticket?: string
      folder_id?: number
      per_page?: number
      cursor?: string
    }
    body: undefined
    answer: Schemas['PublicFolder'] | undefined
  }
  /** Open a public link to a file or a folder. */
  'GET /api/stream/s/{token}/{name}': {
    path: { token: string; name: string }
    query: {
      download?: '0' | '1'
      ticket?: string
      folder_id?: number
      per_page?: number
      cursor?: string
    }
    body: undefined
    answer: Schemas['PublicFolder'] | undefined
  }
  /** Read a file in the folder of a public link. */
  'GET /api/public/{token}/files/{id}': {
    path: { token: string; id: number }
    query: { download?: '0' | '1'; ticket?: string; step?: number; minute?: number }
    body: undefined
    answer: undefined
  }
  /** Get a subtitle of a film behind a public link as WebVTT. */
  'GET /api/public/{token}/subtitles/{id}': {
    path: { token: string; id: number }
    query: { ticket?: string; start?: number; styled?: '0' | '1' }
    body: undefined
    answer: undefined
  }
  /** Get a subtitle of a film behind a public link as WebVTT, with times that fit the film. */
  'GET /api/public/{token}/subtitles/{id}/for/{film}': {
    path: { token: string; id: number; film: number }
    query: { ticket?: string; start?: number; styled?: '0' | '1' }
    body: undefined
    answer: undefined
  }
  /** Get the thumbnail of a file behind a public link. */
  'GET /api/public/{token}/thumbnail/{id}': {
    path: { token: string; id: number }
    query: { ticket?: string }
    body: undefined
    answer: undefined
  }
  /** Get a part of a converted film of a public link. A converted picture has at most 720 lines. */
  'GET /api/public/{token}/files/{id}/converted/{version}/{part}': {
    path: { token: string; id: number; version: string; part: string }
    query: { ticket?: string; viewer?: string; start?: number; output?: string }
    body: undefined
    answer: undefined
  }
  /** Send the password of a public link. The response also sets a cookie. */
  'POST /api/public/{token}/unlock': {
    path: { token: string }
    query: undefined
    body: Schemas['Unlock']
    answer: Schemas['Unlocked']
  }
  /** Get the user's events as server-sent events. The ID of an event is the revision. Events: file (FileEvent), folder (FolderEvent), progress (Progress), list (ListEvent), session (SessionEvent), resync (`{}`: read everything again), beat (`{}`, without an ID, after 15 s without other events). */
  'GET /api/events': {
    path: undefined
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Find out whether the client's site reaches Telegram. */
  'GET /api/connection': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Connection']
  }
  /** Find the address with HTTPS, for apps that demand one. */
  'GET /api/https': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['HTTPSOrigin']
  }
  /** List the nodes that a client may use. */
  'GET /api/cluster': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['Node']>
  }
  /** Get the report for the developers. Any node responds, also while the library is unavailable. */
  'GET /api/admin/report': {
    path: undefined
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Get the status of all nodes, all bots and the library. Any node responds, also while the library is unavailable. */
  'GET /api/admin/status': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Status']
  }
  /** List who plays something now, on all nodes and in all apps, and the latest stalls with their causes. */
  'GET /api/admin/playing': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['NowPlaying']
  }
  /** Shut down a node in an orderly way. Any node accepts the request, also while the library is unavailable. */
  'POST /api/admin/nodes/{node}/drain': {
    path: { node: string }
    query: undefined
    body: undefined
    answer: Schemas['Message']
  }
  /** Remove a node from the cluster for good. */
  'POST /api/admin/nodes/{node}/remove': {
    path: { node: string }
    query: undefined
    body: Schemas['RemoveNode'] | undefined
    answer: Record<string, unknown>
  }
  /** List the machines and the open invitations. */
  'GET /api/admin/machines': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Machines']
  }
  /** List the settings that an administrator can change, for all nodes. */
  'GET /api/admin/settings': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['ServerSettings']
  }
  /** Change a setting. */
  'POST /api/admin/settings': {
    path: undefined
    query: undefined
    body: Schemas['ChangeSetting']
    answer: Schemas['SettingOutcome']
  }
  /** Make an invitation for another machine. */
  'POST /api/admin/invitations': {
    path: undefined
    query: undefined
    body: Schemas['Invite'] | undefined
    answer: Schemas['Invitation']
  }
  /** Withdraw an invitation. */
  'DELETE /api/admin/invitations/{id}': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Find out whether the storage channel is lost. */
  'GET /api/storage-channel': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['StorageChannel']
  }
  /** List the user's missing files that only their originals can bring back. */
  'GET /api/lost-files': {
    path: undefined
    query: { page?: number; per_page?: number }
    body: undefined
    answer: Schemas['LostFileList']
  }
  /** Post a file that is gone in the storage channel, from the disks at home. */
  'POST /api/files/{id}/send-again': {
    path: { id: number }
    query: undefined
    body: undefined
    answer: Record<string, unknown>
  }
  /** Count the user's own files that only the disks at home have. */
  'GET /api/last-copies': {
    path: undefined
    query: { folder_id?: number; ids?: boolean }
    body: undefined
    answer: Schemas['LastCopies']
  }
  /** Send all the user's last copies outside the trash to the storage channel. */
  'POST /api/last-copies/send': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['LastCopies']
  }
  /** List what is left to do after the set-up. */
  'GET /api/admin/checklist': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Checklist']
  }
  /** Dismiss the list, or note that the recovery key is saved. */
  'PATCH /api/admin/checklist': {
    path: undefined
    query: undefined
    body: Schemas['ChangeChecklist']
    answer: Schemas['Checklist']
  }
  /** Count the files that have a copy at home. */
  'GET /api/admin/safety': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Safety']
  }
  /** Get the state of the move to a new storage channel. */
  'GET /api/admin/channel': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Move']
  }
  /** Move the library to a new storage channel. */
  'POST /api/admin/channel': {
    path: undefined
    query: undefined
    body: Schemas['NewChannel']
    answer: Schemas['Move']
  }
  /** Find out what a move to a channel would do. */
  'POST /api/admin/channel/preview': {
    path: undefined
    query: undefined
    body: Schemas['NewChannel']
    answer: Schemas['MovePreview']
  }
  /** Get the recovery key and the state of the backups in the storage channel. */
  'GET /api/admin/backup': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Backup']
  }
  /** Store a backup in the storage channel now. */
  'POST /api/admin/backup': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Backup']
  }
  /** Get a random key that can become the recovery key. Nothing changes yet. */
  'GET /api/admin/backup/new-key': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['NewKey']
  }
  /** Change the recovery key. The node then makes a backup, and removes the older backups from the storage channel. */
  'PUT /api/admin/backup/key': {
    path: undefined
    query: undefined
    body: Schemas['ChangeKey']
    answer: Schemas['Backup']
  }
  /** List the people who have asked the bot to join, and wait for an answer. */
  'GET /api/admin/join-requests': {
    path: undefined
    query: undefined
    body: undefined
    answer: Array<Schemas['JoinRequest']>
  }
  /** Allow a waiting person and share folders with them, or refuse the person. */
  'PUT /api/admin/join-requests/{id}': {
    path: { id: number }
    query: undefined
    body: Schemas['AnswerJoinRequest']
    answer: undefined
  }
  /** List all users with the storage that each one uses, the last active first. */
  'GET /api/admin/users': {
    path: undefined
    query: { page?: number; per_page?: number }
    body: undefined
    answer: Schemas['Accounts']
  }
  /** End all sessions of a user. */
  'POST /api/admin/users/{id}/logout': {
    path: { id: number }
    query: undefined
    body: Schemas['LogoutAll'] | undefined
    answer: Schemas['Message']
  }
  /** Get the version of the Android app that this node offers at /app. */
  'GET /api/app': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['AndroidApp']
  }
  /** Download the Android app. */
  'GET /app': {
    path: undefined
    query: undefined
    body: undefined
    answer: undefined
  }
  /** Check whether the process runs. */
  'GET /health': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Health']
  }
  /** Check whether the node can serve requests. */
  'GET /ready': {
    path: undefined
    query: undefined
    body: undefined
    answer: Schemas['Ready']
  }
  /** Get this description of the API. */
  'GET /openapi.json': {
    path: undefined
    query: undefined
    body: undefined
    answer: Record<string, unknown>
  }
}
