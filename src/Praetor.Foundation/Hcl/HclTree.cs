using System.Globalization;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Foundation.Hcl;

/// <summary>
/// Parses HCL 1 into the tree that HCL and JSON share. As in HashiCorp's parser, blocks with the same name form a list
/// of objects, even if there is only one. <c>a "b" { }</c> is a nested object. Text that starts with a brace is parsed
/// as JSON.
/// </summary>
/// <remarks>
/// Used for configuration files, service definitions and ACL rules. Syntax: https://github.com/hashicorp/hcl/tree/hcl1.
/// </remarks>
public static class HclTree
{
    /// <summary>The nesting limit. Real files need much less, and it cannot overflow the stack.</summary>
    public const int DepthMax = SizeLimits.Files.HclDepth;

    /// <summary>Reads a whole text.</summary>
    /// <param name="error">What is wrong, beginning with line and column; empty otherwise.</param>
    public static bool TryRead(string text, out ObjectNode node, out string error)
    {
        if (IsJson(text))
        {
            // The JSON form of HCL allows trailing commas, and ACL policies that Consul has stored can have them.
            return JsonTree.TryRead(text, out node, out error, allowsTrailingCommas: true);
        }

        node = ObjectNode.Empty;
        error = "";
        try
        {
            node = new Reader(text).Document();
            return true;
        }
        catch (TreeException wrong)
        {
            error = wrong.Message;
            return false;
        }
    }

    /// <summary>
    /// Whether a line comment hides text after a carriage return. Only a line feed ends such a comment.
    /// </summary>
    /// <param name="text">A text that <see cref="TryRead"/> accepts.</param>
    public static bool HasCommentPastCarriageReturn(string text)
    {
        var lexer = new HclLexer(text);
        var hasTokens = !IsJson(text);
        while (hasTokens)
        {
            hasTokens = lexer.Next().Kind != HclTokenKind.End;
        }

        return lexer.HasCommentPastCarriageReturn;
    }

    private static bool IsJson(string text) => text.AsSpan().TrimStart().StartsWith('{');

    private sealed class Reader
    {
        private readonly HclLexer _lexer;
        private HclToken _token;

        public Reader(string text)
        {
            _lexer = new HclLexer(text);
            _token = _lexer.Next();
        }

        public ObjectNode Document()
        {
            var node = Members(new TextPosition(1, 1), 0);
            return _token.Kind == HclTokenKind.End
                ? node
                : throw HclLexer.Error(
                    _token.Position,
                    _token.Kind is HclTokenKind.Assign or HclTokenKind.OpenBrace
                        ? "no object keys found!"
                        : $"expected: IDENT | STRING | ASSIGN | LBRACE got: {Name(_token)}"
                );
        }

        private ObjectNode Members(TextPosition position, int depth)
        {
            var members = new Members();
            while (_token.Kind is HclTokenKind.Identifier or HclTokenKind.Text)
            {
                Member(members, depth);
                if (_token.Kind == HclTokenKind.Comma)
                {
                    Advance();
                }
            }

            return new ObjectNode(position, members.Entries) { FirstReplacement = members.FirstReplacement };
        }

        private void Member(Members members, int depth)
        {
            var keys = new List<HclToken>();
            while (_token.Kind is HclTokenKind.Identifier or HclTokenKind.Text)
            {
                keys.Add(Advance());
            }

            if (_token.Kind == HclTokenKind.Assign)
            {
                if (keys.Count > 1)
                {
                    throw HclLexer.Error(_token.Position, "nested object expected: LBRACE got: ASSIGN");
                }

                Advance();
                members.Add(keys[0].Text, keys[0].Position, Value(depth + 1));
                return;
            }

            if (_token.Kind != HclTokenKind.OpenBrace)
            {
                throw HclLexer.Error(
                    _token.Position,
                    $"key '{string.Join(' ', keys.Select(key => key.Text))}' expected start of object ('{{') or assignment ('=')"
                );
            }

            ValueNode value = Braced(depth + keys.Count);
            for (var at = keys.Count - 1; at > 0; at--)
            {
                value = new ListNode(
                    keys[at].Position,
                    [new ObjectNode(keys[at].Position, [new ObjectEntry(keys[at].Text, keys[at].Position, value)])]
                )
                {
                    IsBlocks = true,
                };
            }

            members.Add(keys[0].Text, keys[0].Position, value);
        }

        private ValueNode Value(int depth)
        {
            var token = _token;
            switch (token.Kind)
            {
                case HclTokenKind.Text:
                    Advance();
                    return new TextNode(token.Position, token.Text);
                case HclTokenKind.Truth:
                    Advance();
                    return new TruthNode(token.Position, token.Text == "true") { Literal = token.Text };
                case HclTokenKind.Number:
                    Advance();
                    return Number(token) with { Literal = token.Text };
                case HclTokenKind.OpenBrace:
                    return Braced(depth);
                case HclTokenKind.OpenBracket:
                    return List(depth);
                default:
                    throw HclLexer.Error(token.Position, $"Unknown token: {token.Position} {Name(token)} {token.Text}");
            }
        }

        private ListNode Braced(int depth)
        {
            Bound(depth);
            var position = Advance().Position;
            var node = Members(position, depth);
            if (_token.Kind != HclTokenKind.CloseBrace)
            {
                throw HclLexer.Error(_token.Position, $"object expected closing RBRACE got: {Name(_token)}");
            }

            Advance();
            return new ListNode(position, [node]) { IsBlocks = true };
        }

        private ListNode List(int depth)
        {
            Bound(depth);
            var position = Advance().Position;
            var items = new List<ValueNode>();
            while (_token.Kind != HclTokenKind.CloseBracket)
            {
                // Consul ignores surplus commas.
                if (_token.Kind == HclTokenKind.Comma)
                {
                    Advance();
                    continue;
                }

                if (_token.Kind is HclTokenKind.Identifier or HclTokenKind.Assign)
                {
                    throw HclLexer.Error(_token.Position, $"unexpected token while parsing list: {Name(_token)}");
                }

                // An object inside a list is not wrapped in a list of its own.
                var item = Value(depth + 1);
                items.Add(item is ListNode { IsBlocks: true } block ? block.Items[0] : item);
                if (_token.Kind is not (HclTokenKind.Comma or HclTokenKind.CloseBracket))
                {
                    throw HclLexer.Error(
                        _token.Position,
                        $"error parsing list, expected comma or list end, got: {Name(_token)}"
                    );
                }
            }

            Advance();
            return new ListNode(position, items);
        }

        private static NumberNode Number(HclToken token)
        {
            var text = token.Text;
            if (GoNumber.ParseInteger(text, out var whole) == GoNumberFault.None)
            {
                return new NumberNode(token.Position, whole, whole);
            }

            return
                text.AsSpan().IndexOfAny('.', 'e', 'E') >= 0
                && !text.Contains('x', StringComparison.OrdinalIgnoreCase)
                && GoNumber.ParseFloat(text, out var value) == GoNumberFault.None
                ? new NumberNode(token.Position, value, null)
                : throw HclLexer.Error(token.Position, $"illegal number {text}");
        }

        private void Bound(int depth)
        {
            if (depth > DepthMax)
            {
                throw HclLexer.Error(
                    _token.Position,
                    string.Create(CultureInfo.InvariantCulture, $"nested deeper than {DepthMax}")
                );
            }
        }

        private HclToken Advance()
        {
            var token = _token;
            _token = _lexer.Next();
            return token;
        }

        private static string Name(HclToken token) =>
            token.Kind switch
            {
                HclTokenKind.End => "EOF",
                HclTokenKind.Identifier => "IDENT",
                HclTokenKind.Text => "STRING",
                HclTokenKind.Number => "NUMBER",
                HclTokenKind.Truth => "BOOL",
                HclTokenKind.OpenBrace => "LBRACE",
                HclTokenKind.CloseBrace => "RBRACE",
                HclTokenKind.OpenBracket => "LBRACK",
                HclTokenKind.CloseBracket => "RBRACK",
                HclTokenKind.Comma => "COMMA",
                _ => "ASSIGN",
            };
    }

    /// <summary>
    /// Collects the members of one object. Objects and lists with the same name are merged into one list. For other
    /// values, the last one wins.
    /// </summary>
    private sealed class Members
    {
        private readonly Dictionary<string, int> _places = new(StringComparer.Ordinal);

        public List<ObjectEntry> Entries { get; } = [];

        public ObjectEntry? FirstReplacement { get; private set; }

        public void Add(string key, TextPosition position, ValueNode value)
        {
            if (!_places.TryGetValue(key, out var place))
            {
                _places.Add(key, Entries.Count);
                Entries.Add(new ObjectEntry(key, position, value));
                return;
            }

            if (Entries[place].Value is ListNode before && value is ListNode after && CanJoin(before, after))
            {
                Entries[place] = Entries[place] with { Value = before with { Items = Joined(before, after) } };
                return;
            }

            var isRepetition = Entries[place].Value with { Position = value.Position } == value;
            Entries[place] = new ObjectEntry(key, position, value) { IsRepeated = true };
            if (!isRepetition)
            {
                FirstReplacement ??= Entries[place];
            }
        }

        // Appends in place, because a policy may have thousands of blocks with one name. The list is not shared yet.
        private static List<ValueNode> Joined(ListNode before, ListNode after)
        {
            var items = before.Items as List<ValueNode> ?? [.. before.Items];
            items.AddRange(after.Items);
            return items;
        }

        // Blocks and a list of objects are joined too: a policy that has both forms must not lose a deny rule.
        private static bool CanJoin(ListNode before, ListNode after) =>
            before.IsBlocks == after.IsBlocks
            || (before.IsBlocks ? after : before).Items.All(item => item is ObjectNode);
    }
}
