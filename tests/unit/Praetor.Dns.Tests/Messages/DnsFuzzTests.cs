using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;
using Praetor.Dns.Tests.Captures;
using Praetor.Dns.Tests.Fakes;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Dns.Tests.Messages;

/// <summary>
/// Packets of clients and of recursors, broken. They are refused with a value, never with an exception.
/// </summary>
public sealed class DnsFuzzTests
{
    private static readonly Zones Zones = new(new DnsSettings { Datacenter = "dc1", Domain = "consul." });

    [Fact]
    [FuzzTarget(typeof(QueryMessage))]
    [FuzzTarget(typeof(Zones))]
    public void Decoder_survives_broken_queries() =>
        DecoderFuzz.Run(
            [.. Capture.All.Select(static it => it.Question)],
            static bytes =>
            {
                if (QueryMessage.Read(bytes, out var query) != QueryOutcome.Question)
                {
                    return false;
                }

                Zones.Read(query.Name, query.Type);
                return true;
            }
        );

    [Fact]
    [FuzzTarget(typeof(ReplyMessage))]
    public void Decoder_survives_broken_responses()
    {
        var captures = Capture.All.ToList();
        var compressed = new RecursorResponse(Client.Settings);
        var plain = new RecursorResponse(Client.Settings with { DisableCompression = true });
        var buffer = new byte[1 << 20];
        DecoderFuzz.Run(
            [.. captures.Select(static it => it.Answer)],
            bytes =>
            {
                if (!captures.Any(it => ReplyMessage.Answers(bytes, it.Question)))
                {
                    return false;
                }

                ReplyMessage.AnswerSection(bytes);
                plain.Write(bytes, 512, buffer);
                compressed.Write(bytes, 512, buffer);
                return true;
            }
        );
    }
}
