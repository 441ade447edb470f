/** The mean brightness from 0 to 255 below which a picture is black, perhaps with a title. */
const DARK = 24

/** The standard deviation of the brightness below which a picture is one plain colour. */
const FLAT = 12

/** Reports whether a picture shows something. Each pixel has four bytes: red, green, blue, alpha. */
export function hasContent(pixels: ArrayLike<number>): boolean {
  const count = pixels.length / 4
  let sum = 0
  let squares = 0
  for (let i = 0; i < pixels.length; i += 4) {
    const brightness =
      0.3 * (pixels[i] ?? 0) + 0.6 * (pixels[i + 1] ?? 0) + 0.1 * (pixels[i + 2] ?? 0)
    sum += brightness
    squares += brightness ** 2
  }
  const mean = sum / count
  return mean >= DARK && squares / count - mean ** 2 >= FLAT ** 2
}
