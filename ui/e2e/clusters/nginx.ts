import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from './Clusters';

/** Starts nginx with these locations. The file `users` has the user `u` with the password `p`. Returns the function that stops it. */
export async function startNginx(host: string, locations: string) {
  const directory = mkdtempSync(join(tmpdir(), 'praetor-nginx-'));
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((it) => `${it}_temp_path ${it};`);
  writeFileSync(join(directory, 'users'), 'u:{PLAIN}p\n');
  writeFileSync(
    join(directory, 'nginx.conf'),
    `daemon off; master_process off; pid pid; events {}
     http { access_log off; ${temporary.join(' ')} server { listen ${host}; ${locations} } }`,
  );
  const nginx = spawn('nginx', ['-p', directory, '-e', 'stderr', '-c', 'nginx.conf'], {
    stdio: 'inherit',
    env: { PATH: `${process.env.PATH}:/usr/sbin` },
  });
  const exited = once(nginx, 'exit');
  await until('nginx responds', () => fetch(`http://${host}/`));
  return async () => {
    nginx.kill('SIGKILL');
    await exited;
    rmSync(directory, { recursive: true });
  };
}
