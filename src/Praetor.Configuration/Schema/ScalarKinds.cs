using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Schema;

internal sealed class BoolKind : ValueKind<bool>
{
    public override string Name => "bool";

    public override object? DecodeFlag(string text, DecodeErrors errors)
    {
        var fault = GoNumber.ParseBool(text, out var value);
        return fault == GoNumberFault.None
            ? value
            : ValueKinds.Rejected(GoNumber.Describe("ParseBool", text, fault), errors);
    }

    protected override object? Take(ValueNode node, string path, DecodeErrors errors) =>
        node is TruthNode truth ? truth.Value : Unconvertible(node, "bool", path, errors);
}

/// <summary>Consul accepts 64 bits. The raw value is a long only if it does not fit into an int.</summary>
internal sealed class IntegerKind : ValueKind<int>
{
    public override string Name => "int";

    public override object? DecodeFlag(string text, DecodeErrors errors)
    {
        var fault = GoNumber.ParseDecimal(text, out var value);
        return fault == GoNumberFault.None
            ? Narrow(value)
            : ValueKinds.Rejected(GoNumber.Describe("Atoi", text, fault), errors);
    }

    public override int Parse(object raw, out string? error) =>
        base.Parse(raw is long wide ? int.CreateSaturating(wide) : raw, out error);

    protected override object? Take(ValueNode node, string path, DecodeErrors errors) =>
        node is NumberNode number ? Narrow(ValueKinds.Whole(number)) : Unconvertible(node, "int", path, errors);

#pragma warning disable CA1859 // The boxed type tells the caller whether the value fits into an int.
    private static object Narrow(long value)
    {
        if (value is < int.MinValue or > int.MaxValue)
        {
            return value;
        }

        return (int)value;
    }
#pragma warning restore CA1859
}

internal sealed class LongKind : ValueKind<long>
{
    public override string Name => "int";

    public override object? DecodeFlag(string text, DecodeErrors errors)
    {
        var fault = GoNumber.ParseDecimal(text, out var value);
        return fault == GoNumberFault.None
            ? value
            : ValueKinds.Rejected(GoNumber.Describe("Atoi", text, fault), errors);
    }

    protected override object? Take(ValueNode node, string path, DecodeErrors errors) =>
        node is NumberNode number ? ValueKinds.Whole(number) : Unconvertible(node, "int", path, errors);
}

internal sealed class UnsignedKind : ValueKind<ulong>
{
    public override string Name => "uint";

    protected override object? Take(ValueNode node, string path, DecodeErrors errors) =>
        node is not NumberNode number ? Unconvertible(node, "uint64", path, errors)
        : ValueKinds.Whole(number) >= 0 ? (ulong)ValueKinds.Whole(number)
        : ValueKinds.Overflow(number, "uint", path, errors);
}

internal sealed class FractionKind : ValueKind<double>
{
    public override string Name => "float";

    protected override object? Take(ValueNode node, string path, DecodeErrors errors) =>
        node is NumberNode number ? number.Value : Unconvertible(node, "float64", path, errors);
}

internal sealed class TextKind : ValueKind<string>
{
    public override string Name => "string";

    protected override object? Take(ValueNode node, string path, DecodeErrors errors) =>
        node is TextNode text ? text.Text : Unconvertible(node, "string", path, errors);
}

/// <summary>Decoded as a string. As in Consul, the duration is parsed later, when the configuration is built.</summary>
internal sealed class DurationKind : ValueKind<GoDuration>
{
    public override string Name => "duration";

    public override GoDuration Parse(object raw, out string? error)
    {
        var text = (string)raw;
        error = GoDuration.TryParse(text, out var duration, out var words)
            ? null
            : $"invalid duration: {GoQuote.Quote(text)}: {words}";
        return duration;
    }

    protected override object? Take(ValueNode node, string path, DecodeErrors errors) =>
        node is TextNode text ? text.Text : Unconvertible(node, "string", path, errors);
}
