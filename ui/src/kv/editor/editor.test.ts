import { expect, test } from 'vitest';
import { diffLines } from './diffLines';
import { detectFormat, type Format, findProblem } from './formats';

test.each<[Format, string, number | undefined]>([
  ['JSON', '{"a": [1]}', undefined],
  ['JSON', '{\n"a": x\n}', 2],
  ['YAML', 'a: 1\n---\na: [2]', undefined],
  ['YAML', 'a: 1\na: 2', 2], // https://github.com/alibaba/nacos/issues/10416
  ['YAML', 'a: 1\n    b: 3\nc: 4', 1], // https://github.com/alibaba/nacos/issues/2668
  ['YAML', '# c\na.b: 123', undefined], // https://github.com/alibaba/nacos/issues/10703
  ['YAML', 'a: "x\\\n  y"', undefined], // https://github.com/alibaba/nacos/issues/10957
  ['YAML', 'a: &x {b: 1}\nc: *x\ninclude: *.html', 3],
  ['HCL', '# c\njob "a" {\n n = -1.5 /* c */\n l = ["a", {b = 1},\n]\n t = <<EOF\n"{\nEOF\n}', undefined],
  ['HCL', `a = "\${f("x")} $5"\nb = [for x in var.l : f(x)[0] if x != ""]\nc { d = 1 e = x ? 1 : 2 }`, undefined],
  ['HCL', 'a = 1\nb = "x\n', 2],
  ['HCL', 'a = [\n"x"\n"y"]', 3],
  ['HCL', 'a {\nb = 1\n', 3],
  ['HCL', 'a =\nb = 1', 1],
  ['HCL', 'a = 1\n}', 2],
  ['HCL', 'a = 1\n/* b', 2],
])('%s %j has a problem in line %s', (format, text, line) => {
  expect(findProblem(format, text)?.line).toBe(line);
});

test('deep nesting is a problem and no exception', () => {
  expect(findProblem('HCL', `a = ${'['.repeat(60_000)}`)).toBeDefined();
});

test('the extension decides the format before the text does', () => {
  expect([
    detectFormat('a.yml', '{}'),
    detectFormat('a', '{}'),
    detectFormat('a', '[section]'),
    detectFormat('a', 'a: 1\n'),
  ]).toEqual(['YAML', 'JSON', 'text', 'YAML']);
});

// https://github.com/hashicorp/consul/issues/5121, https://github.com/alibaba/nacos/issues/936
test('YAML is recognised after comments, and properties are not taken for it', () => {
  expect(detectFormat('config/app/data', '# c\n\nserver:\n  port: 1')).toBe('YAML');
  expect(detectFormat('config/app/data', '# c\nurl=jdbc:mysql://db:3306/db?a=b\n')).toBe('text');
});

test('a diff has the changed lines, three around them, and one gap for the others', () => {
  const lines = diffLines([...'abcdefg'].join('\n'), [...'abcdeXg'].join('\n'));
  expect(lines.map(({ kind, number, text }) => `${kind} ${number}${text}`).join()).toBe(
    'gap 1⋯,same 3c,same 4d,same 5e,removed 6f,added 6X,same 7g',
  );
});

test('JSON with a byte order mark is valid', () => {
  expect(findProblem('JSON', '\uFEFF{}')).toBeUndefined();
});
