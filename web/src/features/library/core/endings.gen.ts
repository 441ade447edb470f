// Generated from internal/media/filetype by "make gen". Do not edit.

/** Matches a name that has a known extension. */
export const ENDINGS =
  /.\.(3g2|3gp|aac|ac3|aif|aifc|aiff|alac|amr|amv|ape|arw|asf|ass|asx|au|avi|avif|bin|bmp|caf|cr2|dff|dib|divx|djvu|dng|dsf|dts|dv|dwg|dxf|eac3|epub|f4v|flac|flv|gif|h264|h265|heic|heif|hevc|idx|iso|jfif|jpe|jpeg|jpg|jxl|m1v|m2t|m2ts|m2v|m3u|m3u8|m4a|m4b|m4r|m4v|mid|midi|mk3d|mka|mkv|mod|mov|mp2|mp3|mp4|mpa|mpc|mpe|mpeg|mpg|mpv|mts|mxf|nef|nrw|oga|ogg|ogm|ogv|ogx|opus|pdf|pls|png|psd|qt|ra|ram|rm|rmvb|spx|srt|ssa|sub|tak|tif|tiff|tod|tp|trp|ts|tta|txt|vob|vtt|wav|wax|weba|webm|webp|wma|wmv|wtv|wv|wvx|xvid|zip)$/i
