export const limitTexts = {
  changeLimit: 'Change limit',
  limitTitle: 'Limit for kept files',
  limitField: 'Size, such as 500 GB or 1.5 TB',
  limitHint: (usual: string, most: string) =>
    `The default is ${usual}. The disks have room for at most ${most}.`,
  inEachHouse: 'The limit applies in each house, also to the files that other houses keep.',
  belowUsed: (used: string) =>
    `${used} are kept now. With this limit, the files that were added last are no longer kept.`,
  noSize: 'Type a size such as 500 GB or 1.5 TB.',
  useDefault: 'Use default',
  save: 'Save',
  cancel: 'Cancel',
}
