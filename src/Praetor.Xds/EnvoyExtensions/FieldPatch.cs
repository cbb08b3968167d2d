using System.Collections;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Praetor.Model.Extensions;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>
/// Sets or clears the field that a path names. It cannot create maps, lists of messages or <c>Any</c> values, so a
/// patch cannot add a filter or a plugin.
/// </summary>
internal static class FieldPatch
{
    // The work of finding a field or converting a value, in the unit of the budget.
    private const int BytesPerStep = 32;

    /// <exception cref="RenderException">A path or a value does not fit the message.</exception>
    public static void Apply(IMessage resource, IEnumerable<ResourcePatch> patches, RenderBudget budget)
    {
        foreach (var patch in patches)
        {
            budget.Charge(BytesPerStep + patch.Path.Length);
            var (message, names) = (resource, patch.Fields());
            foreach (var name in names[..^1])
            {
                message = Inner(message, FindField(message, name), keeps: patch.Op == "add");
            }

            var field = FindField(message, names[^1]);
            field.Accessor.Clear(message);
            if (patch.Op == "add")
            {
                Set(message, field, patch.Value, budget);
            }
        }
    }

    /// <summary>Whether a patch path may address fields inside this field.</summary>
    public static bool HasFields(FieldDescriptor field) =>
        field is { FieldType: FieldType.Message, IsRepeated: false }
        && field.MessageType != Any.Descriptor
        && !IsWrapper(field);

    private static bool IsWrapper(FieldDescriptor field) =>
        field.FieldType == FieldType.Message && field.MessageType.File == WrappersReflection.Descriptor;

    private static FieldDescriptor FindField(IMessage message, string name) =>
        message.Descriptor.FindFieldByName(name)
        ?? throw new RenderException($"no match for field {GoQuote.Quote(name)} in {message.Descriptor.FullName}");

    /// <summary>
    /// Returns the message in a field. A missing message is created, but is stored only if <paramref name="keeps"/> is
    /// true.
    /// </summary>
    private static IMessage Inner(IMessage message, FieldDescriptor field, bool keeps)
    {
        if (!HasFields(field))
        {
            throw new RenderException($"a patch cannot address fields inside {field.FullName}");
        }

        var inner =
            field.Accessor.GetValue(message) as IMessage ?? field.MessageType.Parser.ParseFrom(ByteString.Empty);
        if (keeps)
        {
            field.Accessor.SetValue(message, inner);
        }

        return inner;
    }

    /// <summary>Sets a field that has been cleared. HCL wraps a map in a list with one element.</summary>
    private static void Set(IMessage message, FieldDescriptor field, object? value, RenderBudget budget)
    {
        if (field is { IsRepeated: true, FieldType: not FieldType.Message } && value is IReadOnlyList<object?> items)
        {
            var list = (IList)field.Accessor.GetValue(message);
            foreach (var item in items)
            {
                list.Add(ToScalar(field, item, budget));
            }
        }
        else if (
            HasFields(field)
            && (value is IReadOnlyList<object?> and [var only] ? only : value)
                is IReadOnlyDictionary<string, object?> members
        )
        {
            var inner = Inner(message, field, keeps: true);
            foreach (var (name, member) in members.OrderBy(static it => it.Key, StringComparer.Ordinal))
            {
                budget.Charge(BytesPerStep);
                Set(inner, FindField(inner, name), member, budget);
            }
        }
        else
        {
            field.Accessor.SetValue(message, field.IsRepeated ? throw Unfit(field) : ToScalar(field, value, budget));
        }
    }

    /// <summary>
    /// Converts a value to the type of the field's accessor. Negative numbers are rejected, because no patchable field
    /// needs them.
    /// </summary>
    private static object ToScalar(FieldDescriptor field, object? value, RenderBudget budget)
    {
        budget.Charge(BytesPerStep + ((value as string)?.Length ?? 0));
        var type = IsWrapper(field) ? field.MessageType.Fields[1].FieldType : field.FieldType;
        var number = value is not null && FreeSettings.ToNumber(value) is >= 0 and var found ? found : (decimal?)null;
        var whole = number is { } it && it == decimal.Truncate(it) ? number : null;
        object? scalar = (type, value) switch
        {
            (FieldType.String, string text) => text,
            (FieldType.Bool, bool flag) => flag,
            (FieldType.Enum, string name) => field.EnumType.FindValueByName(name)?.Number,
            (FieldType.Double, _) => (double?)number,
            (FieldType.Int32, _) when whole <= int.MaxValue => (int?)whole,
            (FieldType.UInt32, _) when whole <= uint.MaxValue => (uint?)whole,
            (FieldType.Int64, _) when whole <= long.MaxValue => (long?)whole,
            (FieldType.UInt64, _) when whole <= ulong.MaxValue => (ulong?)whole,
            _ => null,
        };
        return scalar ?? throw Unfit(field);
    }

    private static RenderException Unfit(FieldDescriptor field) =>
        new($"the value of a patch does not fit the type of {field.FullName}");
}
