using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;

namespace Praetor.Renderer.Settings;

/// <summary>
/// Decodes one configuration text, HCL or JSON. Types are strict, and the errors match consul-template's.
/// </summary>
internal sealed class SettingFile
{
    private static readonly RepeatedKeys Repeated = new(
        isMerged: static key => !IsTemplate(key),
        isCollected: static it => IsTemplate(it.Key)
    );

    private readonly DecodeErrors _errors = new();

    private SettingFile() { }

    /// <exception cref="FormatException">The text is wrong; the message lists every error.</exception>
    public static SettingValues Read(string text)
    {
        if (!HclTree.TryRead(text, out var root, out var error))
        {
            throw new FormatException($"error decoding config: At {error}");
        }

        if (Repeated.Validate(root) is { } repeated)
        {
            throw new FormatException($"error decoding config: {repeated}. Keep one value");
        }

        var (file, values) = (new SettingFile(), new SettingValues(SettingTable.Global));
        file.ReadBlock(root, values, prefix: "", place: "");
        return file._errors.WrongValuesText is { Length: > 0 } errors ? throw new FormatException(errors) : values;
    }

    /// <param name="prefix">The key prefix of the block's settings.</param>
    /// <param name="place">The block's name in errors.</param>
    private void ReadBlock(ObjectNode block, SettingValues values, string prefix, string place)
    {
        var unknown = new List<string>();
        foreach (var (name, _, node) in block.Entries.Where(static entry => entry.Value is not NullNode))
        {
            var (key, inner) = (prefix + name.ToLowerInvariant(), place.Length == 0 ? name : $"{place}.{name}");
            try
            {
                if (!TryReadEntry(node, values, key, inner))
                {
                    unknown.Add(name);
                }
            }
            catch (FormatException wrong)
            {
                _errors.Add($"'{inner}' {wrong.Message}");
            }
        }

        if (unknown.Count > 0)
        {
            _errors.Add($"'{place}' has invalid keys: {string.Join(", ", unknown.Order(StringComparer.Ordinal))}");
        }
    }

    private bool TryReadEntry(ValueNode node, SettingValues values, string key, string place)
    {
        if (values.Declared.FirstOrDefault(it => it.Key == key || GetOldKey(it) == key) is { } setting)
        {
            values.Set(setting.Key, ConvertValue(setting, node));
        }
        else if (place is "consul" && node is TextNode address)
        {
            values.Set("consul.address", address.Text);
        }
        else if (key == "template" && values.Declared == SettingTable.Global)
        {
            foreach (var block in ReadBlocks(node))
            {
                values.Templates.Add(new SettingValues(SettingTable.OfTemplate));
                ReadBlock(block, values.Templates[^1], prefix: "", $"template[{values.Templates.Count - 1}]");
            }
        }
        else if (values.Declared.Any(it => it.Key.StartsWith($"{key}.", StringComparison.Ordinal)))
        {
            ReadBlock(MergeBlocks(node), values, $"{key}.", place);
        }
        else
        {
            return false;
        }

        return true;
    }

    private static string? GetOldKey(Setting setting) =>
        setting.OldName.Length == 0 ? null : setting.Key[..(setting.Key.LastIndexOf('.') + 1)] + setting.OldName;

    private static bool IsTemplate(string key) => key.Equals("template", StringComparison.OrdinalIgnoreCase);

    private static ObjectNode MergeBlocks(ValueNode node) =>
        new(node.Position, [.. ReadBlocks(node).SelectMany(static it => it.Entries)]);

    private static IEnumerable<ObjectNode> ReadBlocks(ValueNode node) =>
        node switch
        {
            ObjectNode block => [block],
            ListNode list => list.Items.SelectMany(ReadBlocks),
            _ => throw new FormatException($"expected a map, got '{node.GoKind}'"),
        };

    private static object ConvertValue(Setting setting, ValueNode node) =>
        (setting.Kind, node) switch
        {
            (SettingKind.Boolean, TruthNode truth) => truth.Value,
            (SettingKind.Integer, NumberNode number) => (long)number.Value,
            (SettingKind.Fraction, NumberNode number) => number.Value,
            (SettingKind.Mode, NumberNode number) => (UnixFileMode)((int)number.Value & 0xfff),
            (SettingKind.Owner, NumberNode) => GoValue.Show(node),
            (SettingKind.Duration, NumberNode) => setting.Parse($"{GoValue.Show(node)}ns"),
            (SettingKind.Boolean, _) => throw Mismatch("bool", node),
            (SettingKind.Integer, _) => throw Mismatch("int", node),
            (SettingKind.Fraction, _) => throw Mismatch("float64", node),
            (SettingKind.List, TextNode text) => text.Text.Split(',', StringSplitOptions.RemoveEmptyEntries),
            (SettingKind.List or SettingKind.Command, ListNode list) => list.Items.Select(ReadText).ToArray(),
            (SettingKind.Wait, ListNode or ObjectNode) => ReadWait(MergeBlocks(node)),
            _ => setting.Parse(ReadText(node)),
        };

    private static WaitRange ReadWait(ObjectNode block)
    {
        if (block.Entries.FirstOrDefault(static entry => entry.Key is not ("enabled" or "min" or "max")) is { } unknown)
        {
            throw new FormatException($"has invalid keys: {unknown.Key}");
        }

        return block.Find("enabled") is TruthNode { Value: false } || block.Find("min") is not { } min
            ? default
            : WaitRange.Parse(block.Find("max") is { } max ? $"{ReadWait(min)}:{ReadWait(max)}" : ReadWait(min));
    }

    private static string ReadWait(ValueNode node) => node is NumberNode ? $"{GoValue.Show(node)}ns" : ReadText(node);

    private static string ReadText(ValueNode node) =>
        node is TextNode text ? text.Text : throw Mismatch("string", node);

    private static FormatException Mismatch(string type, ValueNode node) =>
        new($"expected type '{type}', got unconvertible type '{node.GoType}', value: '{GoValue.Show(node)}'");
}
