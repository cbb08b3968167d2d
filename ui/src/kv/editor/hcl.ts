interface Token {
  text: string;
  offset: number;
}

const closers = new Map([
  ['{', '}'],
  ['[', ']'],
  ['(', ')'],
]);
const keywords = new Set(['for', 'in', 'if']);
const word = /^[\p{L}\p{N}_]/u;
const operand = /^([\p{L}\p{N}_]|".|<<)/u;
const operator = /^([-+*/%!?:.<>]|[=!<>]=|=>|&&|\|\|)$/;

/** Limits the recursion for nested blocks and brackets. */
const depthMax = 200;

const skipped = /[^\S\n]+|(?:#|\/\/).*|\/\*[\s\S]*?\*\//;
const heredoc = /<<-?(?<marker>\w+)\r?\n(?:[^\n]*\n)*?[ \t]*\k<marker>(?=\r?\n|$)/;
const quoted = /"(?:\\.|\$\$|\$\{[^}]*\}|\$(?![{$])|[^"\\\n$])*"/;
const other = /[\p{L}\p{N}_][\p{L}\p{N}_-]*|[=!<>]=|=>|&&|\|\||\/\*|[\s\S]/u;
const lexeme = new RegExp(`(${skipped.source})|${heredoc.source}|${quoted.source}|${other.source}`, 'gu');

/**
 * The first token that breaks the structure of HCL 1 or 2 (attributes, blocks, brackets, strings, commas); its text is empty at
 * the end of the input. Expressions are not checked further.
 */
export function unexpectedInHcl(text: string): Token | undefined {
  const reader = new Reader(text);
  return reader.body('', 0) ? undefined : reader.token;
}

/** On a syntax error, a parsing method returns false and leaves `token` at the error. */
class Reader {
  token: Token = { text: '', offset: 0 };
  private readonly matches;

  constructor(private readonly source: string) {
    this.matches = source.matchAll(lexeme);
    this.advance();
  }

  body(closer: string, depth: number): boolean {
    while (!this.take(closer)) {
      if (this.take('\n') || this.take(',')) continue;
      if (!this.takeName() || depth > depthMax) return false;
      if (this.take('=')) {
        if (!this.value(depth)) return false;
        continue;
      }
      while (this.takeName());
      if (!this.take('{') || !this.body('}', depth + 1)) return false;
    }
    return true;
  }

  /** Operands with operators between them. HCL 1 allows the next attribute on the same line. */
  private value(depth: number): boolean {
    let isComplete = false;
    for (;;) {
      const { text } = this.token;
      if (closers.has(text)) {
        if (!this.brackets(depth + 1)) return false;
      } else if (operator.test(text) || (!isComplete && operand.test(text))) this.advance();
      else return isComplete;
      isComplete = !operator.test(text);
    }
  }

  private brackets(depth: number): boolean {
    const closer = closers.get(this.token.text) ?? '';
    let isAfterOperand = false;
    this.advance();
    while (!this.take(closer)) {
      const { text } = this.token;
      const isOperand = operand.test(text) && !keywords.has(text);
      const lacksComma = closer !== '}' && isAfterOperand && (isOperand || text === '{');
      if (lacksComma || depth > depthMax) return false;
      if (closers.has(text)) {
        if (!this.brackets(depth + 1)) return false;
      } else if (operand.test(text) || operator.test(text) || /^[\n,=]$/.test(text)) this.advance();
      else return false;
      if (text !== '\n') isAfterOperand = isOperand || closers.has(text);
    }
    return true;
  }

  private takeName(): boolean {
    const { text } = this.token;
    return (word.test(text) || /^"./.test(text)) && this.take(text);
  }

  private take(text: string): boolean {
    if (this.token.text !== text) return false;
    this.advance();
    return true;
  }

  private advance() {
    let match = this.matches.next().value;
    while (match?.[1]) match = this.matches.next().value;
    this.token = { text: match?.[0] ?? '', offset: match?.index ?? this.source.length };
  }
}
