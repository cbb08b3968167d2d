using System.Collections.Immutable;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// The labels of a series, in the order in which they were passed to the instrument. A measurement looks up its series
/// directly by its tags, without allocating a key.
/// </summary>
internal sealed class MetricLabels
{
    public static readonly MetricLabels None = new([]);

    private MetricLabels(KeyValuePair<string, string>[] pairs) => Pairs = [.. pairs];

    /// <summary>The names with their values.</summary>
    public ImmutableArray<KeyValuePair<string, string>> Pairs { get; }

    /// <summary>Compares labels by content; a series is also found by the tags of a measurement.</summary>
    public sealed class Comparer
        : IEqualityComparer<MetricLabels>,
            IAlternateEqualityComparer<ReadOnlySpan<KeyValuePair<string, object?>>, MetricLabels>
    {
        public bool Equals(MetricLabels? x, MetricLabels? y) =>
            ReferenceEquals(x, y) || x!.Pairs.SequenceEqual(y!.Pairs); // Keys are not null.

        public int GetHashCode(MetricLabels obj)
        {
            var hash = 0;
            foreach (var pair in obj.Pairs)
            {
                hash = Combine(hash, pair.Value);
            }

            return hash;
        }

        public bool Equals(ReadOnlySpan<KeyValuePair<string, object?>> alternate, MetricLabels other)
        {
            if (alternate.Length != other.Pairs.Length)
            {
                return false;
            }

            for (var at = 0; at < alternate.Length; at++)
            {
                var (name, value) = other.Pairs[at];
                if (alternate[at].Key != name || ToText(alternate[at].Value) != value)
                {
                    return false;
                }
            }

            return true;
        }

        public int GetHashCode(ReadOnlySpan<KeyValuePair<string, object?>> alternate)
        {
            var hash = 0;
            foreach (var tag in alternate)
            {
                hash = Combine(hash, ToText(tag.Value));
            }

            return hash;
        }

        public MetricLabels Create(ReadOnlySpan<KeyValuePair<string, object?>> alternate)
        {
            var pairs = new KeyValuePair<string, string>[alternate.Length];
            for (var at = 0; at < pairs.Length; at++)
            {
                pairs[at] = new KeyValuePair<string, string>(alternate[at].Key, ToText(alternate[at].Value));
            }

            return new MetricLabels(pairs);
        }

        /// <summary>
        /// Much cheaper than the default string hash. Clients could cause collisions, but each metric has a limited
        /// number of series.
        /// </summary>
        private static int Combine(int hash, string text)
        {
            foreach (var letter in text)
            {
                hash = (hash * 31) + letter;
            }

            return hash;
        }

        private static string ToText(object? value) => value as string ?? value?.ToString() ?? "";
    }
}
