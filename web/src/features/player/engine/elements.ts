/** True in Safari, which can send what an element plays to a television. */
export const hasAirPlay = () => 'WebKitPlaybackTargetAvailabilityEvent' in window

/** Makes a media element. It is in the page but not seen until a screen shows it. */
export function makeElement(kind: 'video' | 'audio'): HTMLMediaElement {
  const media = document.createElement(kind)
  media.preload = 'auto'
  media.setAttribute('playsinline', '')
  hide(media)
  return media
}

/** An element that leaves the page is paused, so it stays there when no screen shows it. */
function hide(media: HTMLMediaElement): void {
  media.style.display = 'none'
  document.body.append(media)
}

/** Moves an element into a part of the screen. The returned function takes it out again. */
export function showIn(place: HTMLElement, media: HTMLMediaElement): () => void {
  media.style.display = ''
  if (media.isConnected) place.append(media) // the player has removed an element that it no longer uses
  return () => {
    if (media.parentNode === place) hide(media)
  }
}

/** What Safari has instead of the standard, or in addition. */
export type WebKitMedia = HTMLMediaElement & {
  webkitPresentationMode?: string
  webkitEnterFullscreen?: () => void
  webkitShowPlaybackTargetPicker?: () => void
}

/** The whole page goes full screen, so that menus stay on top; an iPhone can do it with the film alone. */
export function toggleFullscreen(media: WebKitMedia): void {
  if (document.fullscreenElement) void document.exitFullscreen()
  else if (document.fullscreenEnabled)
    document.documentElement.requestFullscreen().catch(() => undefined)
  else media.webkitEnterFullscreen?.()
}

export function togglePictureInPicture(media: HTMLMediaElement): void {
  if (document.pictureInPictureElement) void document.exitPictureInPicture()
  // It fails while the film has no picture yet.
  else if (media instanceof HTMLVideoElement) media.requestPictureInPicture().catch(() => undefined)
}
