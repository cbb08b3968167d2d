using Praetor.Consensus.Tests.Transport;
using Praetor.Dns.Tests.Messages;
using Praetor.Gossip.Tests.Wire;
using Praetor.Model.Tests.Events;
using Praetor.Proxy.Tests.Upstreams;
using Praetor.Rpc.Tests.Calls;
using Praetor.TestKit.Fuzzing;

namespace Praetor.Fuzzer;

/// <summary>
/// The fuzz tests of one protocol. The first byte of an input selects the test, and the test decodes the other bytes.
/// </summary>
internal sealed class Target(string name)
{
    private readonly IReadOnlyList<FuzzTest> _tests = DecoderFuzz.Collect(() => CallTests(name));

    /// <summary>Writes the inputs from which AFL++ starts, as one file each.</summary>
    public void WriteCorpus(string directory)
    {
        Directory.CreateDirectory(directory);
        foreach (var (selector, test) in _tests.Index())
        {
            foreach (var (number, bytes) in test.Corpus.Index())
            {
                // AFL++ would skip an initial input that fails, and only print a warning.
                test.Decode(bytes);
                File.WriteAllBytes(Path.Combine(directory, $"{selector}-{number}"), [(byte)selector, .. bytes]);
            }
        }
    }

    public void Replay(byte[] input)
    {
        Console.WriteLine($"The input belongs to the test {_tests[input[0] % _tests.Count].Name}.");
        Decode(input);
    }

    public void Decode(byte[] input)
    {
        if (input is [var selector, .. var bytes])
        {
            _tests[selector % _tests.Count].Decode(bytes);
        }
    }

    private static void CallTests(string name)
    {
        switch (name)
        {
            case "gossip":
                var gossip = new GossipFuzzTests();
                gossip.Member_survives_sequences_of_broken_messages();
                gossip.Broken_packets_cause_only_the_expected_exception("lan-consul");
                gossip.Broken_packets_cause_only_the_expected_exception("serf-enc16");
                gossip.Broken_streams_cause_only_the_expected_exception("lan-consul");
                gossip.Broken_streams_cause_only_the_expected_exception("serf-enc16");
                new UserEventCodecTests().Broken_events_cause_only_the_expected_exception();
                break;
            case "dns":
                new DnsFuzzTests().Responder_survives_broken_queries();
                new DnsFuzzTests().Decoder_survives_broken_responses();
                break;
            case "rpc":
                new ConnectionFuzzTests().Server_survives_broken_calls();
                new ConnectionFuzzTests().Server_survives_broken_yamux_sessions();
                new WireMessageTests().Broken_messages_are_read_or_rejected();
                break;
            case "http1":
                new ResponseParserFuzzTests().Damaged_response_is_rejected_or_read_as_dotnet_reads_it();
                break;
            default:
                throw new ArgumentException($"There is no target '{name}'. Use gossip, dns, rpc or http1.");
        }
    }
}
