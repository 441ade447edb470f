import { t } from '../language/translate'

export const photoTexts = {
  controls: t('Photo controls'),
  notShown: { title: t('This browser cannot show this photo'), text: '' },
  previous: t('Previous photo'),
  next: t('Next photo'),
  zoomIn: t('Zoom in'),
  zoomOut: t('Zoom out'),
  slideShow: t('Slide show'),
  stopShow: t('Stop the slide show'),
  place: (number: number, total: number) => t('{number} of {total}', { number, total }),
}
