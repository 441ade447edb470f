export const settingsTexts = {
  thisDevice: 'These settings are stored in this browser.',
  theme: 'Theme',
  themes: { system: 'Like the system', dark: 'Dark', light: 'Light' },
  textSize: 'Text size',
  textSizeHint: 'Large text is for reading from a sofa.',
  textSizes: { normal: 'Normal', large: 'Large' },
  singleKeys: 'Single-key shortcuts',
  singleKeysHint: 'Switch them off if you use speech input, or press keys by accident.',
  switched: { on: 'On', off: 'Off' },
  tools: 'Tools',
  duplicates: 'Find duplicates',
  shortcuts: 'Keyboard shortcuts',
}
