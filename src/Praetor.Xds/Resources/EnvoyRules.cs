using System.Collections;
using System.Collections.Concurrent;
using System.Globalization;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Praetor.Xds.Graph;
using Validate;

namespace Praetor.Xds.Resources;

/// <summary>
/// Applies the validation rules in Envoy's descriptors (protoc-gen-validate). Envoy rejects a whole response if one
/// field is invalid, so a bad config entry of one upstream would block all updates for its downstreams. With this
/// check, only one derived node fails, and the note names the field.
/// </summary>
internal static class EnvoyRules
{
    // Caches the rules, because a descriptor decodes its options on every read.
    private static readonly ConcurrentDictionary<MessageDescriptor, MessageRules> Known = [];

    /// <summary>
    /// Validates and returns the message. Packed messages inside it were validated when they were packed.
    /// </summary>
    /// <exception cref="RenderException">The message is invalid.</exception>
    public static T Checked<T>(T message)
        where T : IMessage =>
        Validate(message, unpacks: false) is { } fault
            ? throw new RenderException($"Envoy would reject {message.Descriptor.Name}{fault}")
            : message;

    /// <summary>
    /// Returns the path of the first invalid field, starting with a dot, and the violated rule. The field's value is
    /// omitted. Returns null if the message is valid.
    /// </summary>
    /// <param name="message">An Envoy message.</param>
    /// <param name="unpacks">Whether packed messages of known types are checked too.</param>
    public static string? Validate(IMessage message, bool unpacks)
    {
        switch (message)
        {
            case Any packed:
                return unpacks && packed.Unpack(EnvoyJson.Types) is { } inner ? Validate(inner, unpacks) : null;
            case Duration duration:
                return
                    Math.Abs(duration.Seconds) > Duration.MaxSeconds || duration.Nanos >= Duration.NanosecondsPerSecond
                    ? ": is not a valid duration"
                    : null;
            case Struct:
                return null;
        }

        var rules = Known.GetOrAdd(message.Descriptor, ReadRules);
        foreach (var (oneof, isRequired) in rules.Oneofs)
        {
            var set = oneof.Accessor.GetCaseFieldDescriptor(message);
            var fault =
                set is not null ? Validate(message, set, rules.Members[set], unpacks)
                : isRequired ? $".{oneof.Name}: is required"
                : null;
            if (fault is not null)
            {
                return fault;
            }
        }

        foreach (var (field, own) in rules.Fields)
        {
            if (Validate(message, field, own, unpacks) is { } fault)
            {
                return fault;
            }
        }

        return UnwrittenRules.Validate(message);
    }

    private static MessageRules ReadRules(MessageDescriptor type)
    {
        var fields = type
            .Fields.InDeclarationOrder()
            .Select(static it => (Field: it, Rules: it.GetOptions()?.GetExtension(ValidateExtensions.Rules)))
            .ToLookup(static it => it.Field.RealContainingOneof is null);
        return new MessageRules(
            [.. fields[true].Where(static it => it.Rules is not null || it.Field.FieldType == FieldType.Message)],
            [
                .. type
                    .Oneofs.Where(static it => !it.IsSynthetic)
                    .Select(static it => (it, it.GetOptions()?.GetExtension(ValidateExtensions.Required) == true)),
            ],
            fields[false].ToDictionary(static it => it.Field, static it => it.Rules)
        );
    }

    private static string? Validate(IMessage message, FieldDescriptor field, FieldRules? rules, bool unpacks)
    {
        var fault = field.Accessor.GetValue(message) switch
        {
            null => rules is { Message.Required: true } or { Duration.Required: true } or { Any.Required: true }
                ? ": is required"
                : null,
            IDictionary map => Validate(map, rules?.Map, unpacks),
            IList list => Validate(list, rules?.Repeated, unpacks),
            var value => ValidateValue(value, rules, unpacks),
        };
        return fault is null ? null : $".{field.Name}{fault}";
    }

    private static string? Validate(IDictionary map, MapRules? rules, bool unpacks) =>
        (ulong)map.Count < rules?.MinPairs ? ": has too few entries"
        : map.Count == 0 ? null
        : ValidateItems(map.Keys, rules?.Keys, unpacks) ?? ValidateItems(map.Values, rules?.Values, unpacks);

    private static string? Validate(IList list, RepeatedRules? rules, bool unpacks)
    {
        if ((ulong)list.Count < rules?.MinItems)
        {
            return ": has too few items";
        }

        if (list.Count == 0)
        {
            return null;
        }

        if (rules is { HasMaxItems: true } && (ulong)list.Count > rules.MaxItems)
        {
            return ": has too many items";
        }

        if (rules is { Unique: true } && list.Cast<object>().Distinct().Count() < list.Count)
        {
            return ": has a duplicate item";
        }

        return ValidateItems(list, rules?.Items, unpacks);
    }

    private static string? ValidateItems(ICollection items, FieldRules? rules, bool unpacks)
    {
        var index = 0;
        foreach (var item in items)
        {
            if (ValidateValue(item, rules, unpacks) is { } fault)
            {
                return string.Create(CultureInfo.InvariantCulture, $"[{index}]{fault}");
            }

            index++;
        }

        return null;
    }

    private static string? ValidateValue(object value, FieldRules? rules, bool unpacks) =>
        rules is not null && ValueRules.Validate(value, rules) is { } fault ? $": {fault}"
        : value is IMessage message ? Validate(message, unpacks)
        : null;

    private sealed record MessageRules(
        (FieldDescriptor Field, FieldRules? Rules)[] Fields,
        (OneofDescriptor Oneof, bool IsRequired)[] Oneofs,
        Dictionary<FieldDescriptor, FieldRules?> Members
    );
}
