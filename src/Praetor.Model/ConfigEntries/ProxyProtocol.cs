using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The protocol in the free-form <c>Config</c> of <c>proxy-defaults</c>. Each server copies it into the entry's field
/// <c>Protocol</c> when it applies the write, and rejects the write if the value is a list or a map.
/// </summary>
public static class ProxyProtocol
{
    /// <summary>
    /// Copies <c>Config.protocol</c> to the field <c>Protocol</c>, which is empty if the key is missing. Fails with
    /// Consul's error text for a list or a map.
    /// </summary>
    public static bool TryCopy(ConfigEntry entry, out ConfigEntry written, [NotNullWhen(false)] out string? fault)
    {
        var field = FieldIn(entry.Content.Record("Config"u8) ?? EncodedRecord.Empty);
        var reader = new MsgPackReader(field.IsEmpty ? [0xc0] : field);
        var value = MsgPackDynamic.Read(ref reader);
        fault = value switch
        {
            IReadOnlyList<object?> => Unconvertible("[]interface {}", value),
            IReadOnlyDictionary<string, object?> => Unconvertible("map[string]interface {}", value),
            _ => null,
        };
        written = entry with { Content = entry.Content.With("Protocol"u8, ConvertToText(value)) };
        return fault is null;
    }

    /// <summary>
    /// Fills in the field <c>Protocol</c> of <c>proxy-defaults</c> that come from a snapshot or from another
    /// datacenter, where an older server may have left the field out. A config entry of another kind is returned
    /// unchanged.
    /// </summary>
    public static ConfigEntry Filled(ConfigEntry entry) =>
        entry.Kind == ConfigEntryKinds.ProxyDefaults && TryCopy(entry, out var filled, out _) ? filled : entry;

    /// <summary>
    /// A config entry from the log, as the checks against other config entries must see it. Consul 1.16 checks the
    /// field <c>Protocol</c> as it was logged, and its own leader logs the field empty, which means TCP. A leader that
    /// is too old to have the field checks <c>Config.protocol</c>.
    /// </summary>
    public static ConfigEntry AsChecked(ConfigEntry logged) =>
        logged.Content.Has("Protocol"u8) ? logged : Filled(logged);

    /// <summary>
    /// The protocol that a value of <c>Config.protocol</c> stands for. It is empty for a list or a map.
    /// </summary>
    internal static string ConvertToText(object? value) =>
        value switch
        {
            null or IReadOnlyList<object?> or IReadOnlyDictionary<string, object?> => "",
            bool flag => flag ? "1" : "0",
            _ => GoText(value),
        };

    /// <summary>
    /// Finds the key as <see cref="ProxySettings.Find"/> does, but without decoding the other settings, which may be
    /// malformed.
    /// </summary>
    private static ReadOnlySpan<byte> FieldIn(EncodedRecord config)
    {
        var field = config.Field("protocol"u8);
        var reader = new MsgPackReader(config.Encoded);
        for (var pairs = reader.EnterMap(); pairs > 0 && field.IsEmpty; pairs--)
        {
            var key = reader.ReadRaw();
            field = Ascii.EqualsIgnoreCase(key, "protocol"u8) ? config.Field(key) : [];
            reader.Skip();
        }

        return field;
    }

    private static string Unconvertible(string goType, object value) =>
        $"1 error(s) decoding:\n\n* 'protocol' expected type 'string', got unconvertible type '{goType}', value: '{GoText(value)}'";

    /// <summary>A value as Go's verb <c>%v</c> prints it.</summary>
    private static string GoText(object? value) =>
        value switch
        {
            null => "<nil>",
            bool flag => flag ? "true" : "false",
            double number => GoValue.Show(number),
            IReadOnlyList<object?> list => $"[{string.Join(' ', list.Select(GoText))}]",
            IReadOnlyDictionary<string, object?> map =>
                $"map[{string.Join(' ', map.Select(static pair => $"{pair.Key}:{GoText(pair.Value)}"))}]",
            _ => string.Create(CultureInfo.InvariantCulture, $"{value}"),
        };
}
