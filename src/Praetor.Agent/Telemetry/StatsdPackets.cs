using System.Globalization;
using System.Text;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// Formats metrics as statsd lines, in packets that fit the usual MTU. The position of the labels depends on the kind
/// of server.
/// </summary>
/// <param name="tags">
/// The DogStatsD tags for every line. Null for statsd and statsite, which have no tags, so labels become part of the
/// name.
/// </param>
internal sealed class StatsdPackets(IReadOnlyList<string>? tags)
{
    /// <summary>Consul's limit, which is below the Ethernet MTU.</summary>
    private const int PacketBytesMax = 1400;

    /// <summary>
    /// Limits the values that are sent for a sample in each interval. Above the limit, quantiles are sent with statsd's
    /// sampling rate. An agent that serves ten thousand requests a second would otherwise send a line for each request.
    /// </summary>
    private const int ValuesMax = 32;

    private readonly List<ReadOnlyMemory<byte>> _packets = [];
    private readonly StringBuilder _packet = new();

    public void Add(string name, MetricChange change)
    {
        switch (change.Metric.Kind)
        {
            case MetricKind.Gauge:
                Add(name, change, change.Level, "g", rate: 1);
                break;
            case MetricKind.Counter:
                Add(name, change, change.Tally.Sum, "c", rate: 1);
                break;
            case MetricKind.Sample when change.Tally.Count == 1:
                Add(name, change, change.Tally.Sum, "ms", rate: 1);
                break;
            case MetricKind.Sample:
                var sent = (int)Math.Min(ValuesMax, change.Tally.Count);
                for (var number = 0; number < sent; number++)
                {
                    var value = change.Values.Quantile((number + 0.5) / sent);
                    Add(name, change, value, "ms", (double)sent / change.Tally.Count);
                }

                break;
        }
    }

    /// <summary>The packets with everything that was added.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Take()
    {
        EndPacket();
        ReadOnlyMemory<byte>[] taken = [.. _packets];
        _packets.Clear();
        return taken;
    }

    private void Add(string name, MetricChange change, double value, string type, double rate)
    {
        var line = new StringBuilder(name);
        if (tags is null)
        {
            foreach (var (_, label) in change.Labels)
            {
                line.Append('.').Append(label);
            }
        }

        line.Replace(':', '_').Replace(' ', '_').Replace('|', '_').Replace('\n', '_');
        line.Append(CultureInfo.InvariantCulture, $":{value:0.######}|{type}");
        if (rate < 1)
        {
            line.Append(CultureInfo.InvariantCulture, $"|@{rate:0.######}");
        }

        AppendTags(line, change);
        line.Append('\n');
        if (_packet.Length + line.Length > PacketBytesMax)
        {
            EndPacket();
        }

        _packet.Append(line);
    }

    private void AppendTags(StringBuilder line, MetricChange change)
    {
        if (tags is null || tags.Count + change.Labels.Count == 0)
        {
            return;
        }

        var all = tags.Concat(change.Labels.Select(static it => it.Value.Length > 0 ? $"{it.Key}:{it.Value}" : it.Key));
        line.Append("|#")
            .AppendJoin(',', all.Select(static tag => tag.Replace(',', '_').Replace('|', '_').Replace('\n', '_')));
    }

    private void EndPacket()
    {
        if (_packet.Length > 0)
        {
            _packets.Add(Encoding.UTF8.GetBytes(_packet.ToString()));
            _packet.Clear();
        }
    }
}
