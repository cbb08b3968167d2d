using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Schema;

/// <summary>
/// The single declaration of a configuration key. The decoder, the flags, the reference page and reloading all derive
/// from it.
/// </summary>
internal abstract class ConfigKey
{
    private protected ConfigKey(string path, string typeName, string defaultText, string help)
    {
        Path = path;
        TypeName = typeName;
        DefaultText = defaultText;
        Help = help;
    }

    /// <summary>The full dotted path, such as <c>acl.tokens.agent</c>.</summary>
    public string Path { get; }

    /// <summary>The type as the reference page names it.</summary>
    public string TypeName { get; }

    /// <summary>The default as the reference page shows it; empty for none.</summary>
    public string DefaultText { get; }

    /// <summary>One or two sentences.</summary>
    public string Help { get; }

    /// <summary>The sentences of the reference page about empty, zero and extreme values.</summary>
    public string RangeText { get; private protected set; } = "";

    /// <summary>The equivalent command-line flag without its dash, or null.</summary>
    public string? FlagName { get; private protected set; }

    /// <summary>Whether a reload applies a change of this key. Other keys need a restart.</summary>
    public bool IsReloadable { get; private protected set; }

    /// <summary>Which agents use this key.</summary>
    public ConfigSide Side { get; private protected set; }

    /// <summary>Whether users may set it, and what it does.</summary>
    public KeyStanding Standing { get; private protected set; }

    /// <summary>Whether the value must not be shown.</summary>
    public bool IsSecret { get; private protected set; }

    /// <summary>Whether go-sockaddr templates are expanded in it.</summary>
    public bool IsTemplate { get; private protected set; }

    /// <summary>Other paths by which files may name the same key.</summary>
    public IReadOnlyList<string> Aliases { get; private protected set; } = [];

    /// <summary>Whether setting it changes what the agent does.</summary>
    public KeyEffect Effect { get; private protected set; }

    /// <summary>
    /// Whether values from several sources are merged, as for lists and maps. Otherwise the last value wins.
    /// </summary>
    public abstract bool Collects { get; }

    /// <summary>Converts the value of a file to the raw value; null if it is absent or wrong.</summary>
    public abstract object? Decode(ValueNode node, string path, DecodeErrors errors);

    /// <summary>Converts the text of a flag to the raw value.</summary>
    public abstract object? DecodeFlag(string text, DecodeErrors errors);

    /// <summary>Merges the raw values of two sources.</summary>
    public abstract object Merge(object earlier, object later);

    /// <summary>Parses a raw value, and returns the error or null.</summary>
    public abstract string? Validate(object raw);

    /// <summary>Returns the rule that replaces a raw value outside of the key's range, or null.</summary>
    public abstract string? DescribeReplacement(object raw);

    /// <summary>
    /// Whether two raw values are equivalent. Null means an unset key, which has the default for the mode.
    /// </summary>
    public abstract bool Same(object? one, object? other, bool devMode);
}

/// <summary>A key whose value, once built, is a <typeparamref name="T"/>.</summary>
internal sealed class ConfigKey<T> : ConfigKey
{
    private readonly ValueKind<T> _kind;
    private readonly List<(Func<T, T> Apply, string? Warning)> _adjustments = [];

    public ConfigKey(string path, ValueKind<T> kind, T fallback, string defaultText, string help)
        : base(path, kind.Name, defaultText, help)
    {
        _kind = kind;
        DefaultValue = fallback;
        DevValue = fallback;
    }

    /// <summary>The value when the key is not set.</summary>
    public T DefaultValue { get; }

    /// <summary>The value when the key is not set and the agent runs with <c>-dev</c>.</summary>
    public T DevValue { get; private set; }

    public override bool Collects => _kind.Collects;

    public ConfigKey<T> Flag(string name)
    {
        FlagName = name;
        return this;
    }

    public ConfigKey<T> Reloads()
    {
        IsReloadable = true;
        return this;
    }

    public ConfigKey<T> InDev(object raw)
    {
        DevValue = _kind.Parse(raw, out var error);
        Foundation.Invariant.Check(error is null, "the development default of a key is valid");
        return this;
    }

    /// <summary>Replaces some values when they are read. See <see cref="KeyRanges"/>.</summary>
    public ConfigKey<T> Adjust(Func<T, T> adjust, string explanation, bool warns = false)
    {
        _adjustments.Add((adjust, warns ? explanation : null));
        return Explain(explanation);
    }

    /// <summary>Documents a range or a special value that validation or the key's component implements.</summary>
    public ConfigKey<T> Explain(string explanation)
    {
        RangeText += " " + explanation;
        return this;
    }

    public ConfigKey<T> Secret()
    {
        IsSecret = true;
        return this;
    }

    public ConfigKey<T> Template()
    {
        IsTemplate = true;
        return this;
    }

    public ConfigKey<T> ServerOnly()
    {
        Side = ConfigSide.Server;
        return this;
    }

    public ConfigKey<T> ClientOnly()
    {
        Side = ConfigSide.Client;
        return this;
    }

    public ConfigKey<T> Enterprise()
    {
        (Standing, Effect) = (KeyStanding.Enterprise, KeyEffect.None);
        return this;
    }

    public ConfigKey<T> Internal()
    {
        (Standing, Effect) = (KeyStanding.Internal, KeyEffect.None);
        return this;
    }

    /// <summary>Marks a key that is declared only so that validation can reject it with Consul's message.</summary>
    public ConfigKey<T> Rejected()
    {
        Effect = KeyEffect.None;
        return this;
    }

    public ConfigKey<T> Alias(string path)
    {
        Aliases = [.. Aliases, path];
        return this;
    }

    public ConfigKey<T> Deprecated()
    {
        Standing = KeyStanding.Deprecated;
        return this;
    }

    public ConfigKey<T> HasEffect()
    {
        Effect = KeyEffect.Yes;
        return this;
    }

    /// <summary>Converts a raw value to the key's type.</summary>
    public T Parse(object raw, out string? error) =>
        _adjustments.Aggregate(_kind.Parse(raw, out error), static (value, it) => it.Apply(value));

    public override string? DescribeReplacement(object raw)
    {
        var value = _kind.Parse(raw, out _);
        var reason = raw is long && value is int ? "The agent limits the value to a 32-bit integer." : null;
        foreach (var (apply, warning) in _adjustments)
        {
            var next = apply(value);
            reason = warning is null || _kind.Same(value, next) ? reason : warning;
            value = next;
        }

        return reason;
    }

    public override object? Decode(ValueNode node, string path, DecodeErrors errors) =>
        _kind.Decode(node, path, errors);

    public override object? DecodeFlag(string text, DecodeErrors errors) => _kind.DecodeFlag(text, errors);

    public override object Merge(object earlier, object later) => _kind.Merge(earlier, later);

    public override string? Validate(object raw)
    {
        _kind.Parse(raw, out var error);
        return error;
    }

    public override bool Same(object? one, object? other, bool devMode)
    {
        // This also ends the recursion for schemas that contain themselves.
        if (one is null && other is null)
        {
            return true;
        }

        var absent = devMode ? DevValue : DefaultValue;
        return _kind.Same(one is null ? absent : Parse(one, out _), other is null ? absent : Parse(other, out _));
    }
}
