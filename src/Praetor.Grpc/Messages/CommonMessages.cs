using Google.Protobuf.Collections;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Praetor.Model;
using Common = Praetor.Model.Protos;

namespace Praetor.Grpc.Messages;

/// <summary>
/// Converts the messages that several others contain. A list or map without elements becomes null, as in Go.
/// </summary>
internal static class CommonMessages
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>Consul always writes this message, even without indexes.</summary>
    public static Protos.RaftIndex ToIndexMessage(IRaftIndexed record) =>
        new() { CreateIndex = record.CreateIndex, ModifyIndex = record.ModifyIndex };

    public static Duration ToMessage(this GoDuration duration) =>
        new()
        {
            Seconds = duration.Nanoseconds / NanosecondsPerSecond,
            Nanos = (int)(duration.Nanoseconds % NanosecondsPerSecond),
        };

    public static GoDuration ToGoDuration(this Duration? message) =>
        new(message is null ? 0 : unchecked((message.Seconds * NanosecondsPerSecond) + message.Nanos));

    public static IEnumerable<Common.TextPair> ToPairs(this IReadOnlyDictionary<string, string>? map) =>
        map.Each(static pair => new Common.TextPair { Key = pair.Key, Value = pair.Value });

    public static IReadOnlyDictionary<string, string>? ToMap(this RepeatedField<Common.TextPair> pairs) =>
        pairs.ToMap(static pair => (pair.Key, pair.Value));

    /// <summary>Sorts by key. If a key is repeated, the last value wins.</summary>
    public static IReadOnlyDictionary<string, TValue>? ToMap<T, TValue>(
        this ICollection<T> pairs,
        Func<T, (string Key, TValue Value)> convert
    )
    {
        if (pairs.Count == 0)
        {
            return null;
        }

        var map = new Dictionary<string, TValue>(StringComparer.Ordinal);
        foreach (var (key, value) in pairs.Select(convert))
        {
            map[key] = value;
        }

        return new SortedList<string, TValue>(map, StringComparer.Ordinal);
    }

    /// <summary>The elements of a repeated field, from a list or map that may be null.</summary>
    public static IEnumerable<TMessage> Each<T, TMessage>(this IEnumerable<T>? records, Func<T, TMessage> convert) =>
        records?.Select(convert) ?? [];

    /// <summary>A repeated field and its elements are never null, but protoc's code does not say so.</summary>
    public static RepeatedField<T> AssumeNotNull<T>(this RepeatedField<T?>? field)
        where T : class => field!;

    public static IReadOnlyList<string>? ToTexts(this RepeatedField<string> texts) =>
        texts.Count == 0 ? null : texts.ToArray();

    public static IReadOnlyList<T>? ToRecords<TMessage, T>(
        this RepeatedField<TMessage> messages,
        Func<TMessage, T> convert
    ) => messages.Count == 0 ? null : messages.Select(convert).ToArray();
}
