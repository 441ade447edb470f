package jellyfin

import "github.com/teleplay/teleplay/internal/works/items"

// item is Jellyfin's BaseItemDto.
type item struct {
	ID                   string `json:"Id"`
	ServerID             string `json:"ServerId"`
	ParentID             string `json:"ParentId,omitempty"`
	DisplayPreferencesID string `json:"DisplayPreferencesId,omitempty"`
	Type                 itemType
	MediaType            string
	CollectionType       string `json:",omitempty"`
	LocationType         string
	PlayAccess           string
	IsFolder             bool
	CanDelete            bool
	CanDownload          bool

	Name, SortName string
	ETag           string `json:"Etag"`
	OriginalTitle  string `json:",omitempty"`
	Overview       string `json:",omitempty"`
	OfficialRating string `json:",omitempty"`
	ProductionYear int    `json:",omitempty"`
	DateCreated    string `json:",omitempty"`
	RunTimeTicks   int64  `json:",omitempty"`
	Genres         []string
	GenreItems     []namedID
	// Apps read these without a check.
	People        []credit
	Taglines      []string
	ProviderIDs   providerIDs `json:"ProviderIds"`
	Studios, Tags [0]struct{} // the library does not know them

	CommunityRating                        float64 `json:",omitempty"`
	LocalTrailerCount, SpecialFeatureCount int     `json:",omitempty"`
	MovieCount, SeriesCount, AlbumCount    int     `json:",omitempty"`
	ExtraType                              string  `json:",omitempty"`
	PlaylistItemID                         string  `json:"PlaylistItemId,omitempty"`

	IndexNumber        *int   `json:",omitempty"`
	IndexNumberEnd     *int   `json:",omitempty"`
	ParentIndexNumber  *int   `json:",omitempty"`
	ChildCount         int    `json:",omitempty"`
	RecursiveItemCount int    `json:",omitempty"`
	PartCount          int    `json:",omitempty"`
	SeriesID           string `json:"SeriesId,omitempty"`
	SeriesName         string `json:",omitempty"`
	SeasonID           string `json:"SeasonId,omitempty"`
	SeasonName         string `json:",omitempty"`

	AlbumID      string    `json:"AlbumId,omitempty"`
	Album        string    `json:",omitempty"`
	AlbumArtist  string    `json:",omitempty"`
	AlbumArtists []namedID `json:",omitzero"`
	Artists      []string  `json:",omitzero"`
	ArtistItems  []namedID `json:",omitzero"`

	ImageTags               map[string]string
	PrimaryImageAspectRatio float64  `json:",omitempty"`
	BackdropImageTags       []string `json:",omitempty"` // Roku asks for a backdrop if the field is there
	ParentBackdropItemID    string   `json:"ParentBackdropItemId,omitempty"`
	ParentBackdropImageTags []string `json:",omitempty"`
	SeriesPrimaryImageTag   string   `json:",omitempty"`
	AlbumPrimaryImageTag    string   `json:",omitempty"`

	UserData userData

	Path             string        `json:",omitempty"`
	Container        string        `json:",omitempty"`
	VideoType        string        `json:",omitempty"`
	Width, Height    int           `json:",omitempty"`
	MediaSourceCount int           `json:",omitempty"`
	MediaSources     []mediaSource `json:",omitempty"`
	MediaStreams     []mediaStream `json:",omitempty"`
	Chapters         []chapter     `json:",omitzero"`

	entry             entry
	primary, backdrop picture
	watched, favorite []int32 // the files that get these marks of the item
	extras            []items.Extra
	laterParts        []int32
}

type namedID struct {
	Name string
	ID   string `json:"Id"`
}

type userData struct {
	Key                   string
	ItemID                string `json:"ItemId"`
	Played, IsFavorite    bool
	PlayCount             int
	PlaybackPositionTicks int64
	PlayedPercentage      float64 `json:",omitempty"`
	LastPlayedDate        string  `json:",omitempty"`
	UnplayedItemCount     *int    `json:",omitempty"`
}

type chapter struct {
	Name               string
	StartPositionTicks int64
	ImageDateModified  string
}

// mediaSource is Jellyfin's MediaSourceInfo: one file, and how the app must play it.
type mediaSource struct {
	ID             string `json:"Id"`
	Name, Path     string
	Protocol, Type string
	Container      string
	VideoType      string `json:",omitempty"`
	Size           int64
	Bitrate        int32
	RunTimeTicks   int64 `json:",omitempty"`

	MediaStreams               []mediaStream
	MediaAttachments, Formats  [0]struct{}
	DefaultAudioStreamIndex    *int `json:",omitempty"`
	DefaultSubtitleStreamIndex *int `json:",omitempty"`

	SupportsDirectPlay, SupportsDirectStream, SupportsTranscoding bool
	TranscodingSubProtocol                                        string
	TranscodingContainer                                          string `json:",omitempty"`
	TranscodingURL                                                string `json:"TranscodingUrl,omitempty"`

	// These are always false.
	IsRemote, IsInfiniteStream, ReadAtNativeFramerate, IgnoreDts, IgnoreIndex, GenPtsInput bool
	RequiresOpening, RequiresClosing, RequiresLooping, SupportsProbing, HasSegments        bool
}

// mediaStream is one track of a media source, or a subtitle file beside it.
type mediaStream struct {
	Type                string
	Index               int // its position among all streams of the source
	Codec, DisplayTitle string
	Title               string `json:",omitempty"`
	Language            string `json:",omitempty"`

	IsDefault, IsForced, IsInterlaced, IsHearingImpaired, IsOriginal bool
	IsExternal, IsTextSubtitleStream, SupportsExternalStream         bool

	Width, Height, BitDepth         int     `json:",omitempty"`
	RealFrameRate, AverageFrameRate float64 `json:",omitempty"`
	VideoRange, VideoRangeType      string  `json:",omitempty"`
	Channels, SampleRate            int     `json:",omitempty"`
	ChannelLayout                   string  `json:",omitempty"`
	DeliveryMethod, Path            string  `json:",omitempty"`
	DeliveryURL                     string  `json:"DeliveryUrl,omitempty"`

	Profile, CodecTag          string  `json:",omitempty"`
	BitRate                    int32   `json:",omitempty"`
	Level, RefFrames, Rotation int     `json:",omitempty"`
	ReferenceFrameRate         float64 `json:",omitempty"`
	IsAnamorphic               bool    `json:",omitempty"`
	DvProfile                  int     `json:",omitempty"`
	DvBlSignalCompatibilityID  int     `json:"DvBlSignalCompatibilityId,omitempty"`
}
