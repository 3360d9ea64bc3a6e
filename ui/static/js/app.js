// Everything a page does by itself. Each part looks whether the page has
// something for it and does nothing otherwise; pages work without any of it.
import { startBehindBanner } from './behind.js';
import { startTimes } from './times.js';
import { startMenus } from './menu.js';
import { startSession } from './session.js';
import { startLive } from './live.js';
import { startUpload } from './upload.js';
import { startBackLink, startFilters } from './filters.js';
import { startViewer } from './viewer.js';
import { startKeys } from './keys.js';
import { startTypeKey } from './type-key.js';
import { startControls } from './controls.js';
import { startDialogs } from './dialogs.js';
import { startTarget } from './target.js';
import { startMany } from './many.js';
import { startUndo } from './undo.js';
import { startUnsaved } from './unsaved.js';
import './page-crop.js';

const parts = { startLive, startTimes, startControls, startDialogs, startUpload, startFilters, startBackLink, startViewer, startKeys, startTarget, startMany, startUndo };
for (const start of [startUnsaved, startBehindBanner, startSession, startMenus, ...Object.values(parts)]) start();
const startReview = async () => (await import('./review/desk.js')).startDesk();
document.addEventListener('recto:editable', async () => {
  delete document.documentElement.dataset.started;
  await startReview();
  document.documentElement.dataset.started = '';
});
startTypeKey();
if (document.querySelector('[data-desk]')) await startReview();
if (document.querySelector('[data-queue]')) (await import('./review/last.js')).startQueue();
if (document.querySelector('[data-list-undo]')) (await import('./review/last.js')).startListUndo();
if (document.querySelector('[data-page-editor]')) (await import('./page-editor/editor.js')).startPageEditor();
if (document.querySelector('[data-limits]')) (await import('./limits.js')).startLimits();
if (document.querySelector('[data-template-editor], [data-template-choice]')) (await import('./export-template.js')).startTemplates();
if (document.querySelector('[data-type-editor]')) (await import('./type-editor/editor.js')).startTypeEditor();
if (document.querySelector('[data-type-grid]')) (await import('./grid/type-page.js')).startTypePage();
if (document.querySelector('[data-period]')) (await import('./retention.js')).startRetention();
if (document.querySelector('[data-codes]')) (await import('./codes.js')).startCodes();
if (document.querySelector('[data-model-setup]')) (await import('./model-setup.js')).startModelSetup();
if (document.querySelector('[data-passkey]')) (await import('./passkey.js')).startPasskeys();
document.documentElement.dataset.started = '';
