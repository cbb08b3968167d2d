import './design/tokens.css';
import './design/base.css';
import './design/controls.css';
import './design/surfaces.css';
import { createRoot } from 'react-dom/client';
import { forgetTokenWithOtherTabs } from './api/token';
import { guardUndo } from './kv/actions/heldUndo';
import { App } from './shell/App';
import { finishOidcLogin } from './signin/oidc';

forgetTokenWithOtherTabs();
guardUndo();

const root = document.getElementById('root');

// With `user:password@` in its URL, the page would load each module twice, under two URLs. Reload without the
// credentials, which the browser remembers.
if (new URL(document.baseURI).username) location.replace(location.origin + location.pathname + location.search);
else if (root) void finishOidcLogin().then(() => createRoot(root).render(<App />));
