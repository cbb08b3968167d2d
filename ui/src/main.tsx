import './design/tokens.css';
import './design/base.css';
import './design/controls.css';
import './design/surfaces.css';
import { createRoot } from 'react-dom/client';
import { forgetTokenWithOtherTabs } from './api/token';
import { App } from './shell/App';

forgetTokenWithOtherTabs();

const root = document.getElementById('root');
if (root) createRoot(root).render(<App />);
