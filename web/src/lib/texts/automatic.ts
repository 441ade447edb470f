import { t } from '../language/translate'

export const automaticTexts = {
  steppedDown: t('The connection is slow, so the film plays in a lower quality.'),
  steppedUp: t('The connection is better, so the quality goes up.'),
}
