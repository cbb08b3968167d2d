using System.Text;
using System.Text.Json;
using Praetor.Cli.Acl.Templates;
using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Cli.Snapshots;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.RestClient;
using Praetor.RestClient.Connecting;
using Praetor.RestClient.Locks;
using Praetor.RestClient.Watches;
using Praetor.TestKit.Fuzzing;
using Xunit;
using Upstream = Praetor.Cli.Services.NewService.Upstream;

namespace Praetor.Cli.Tests;

/// <summary>What commands read from files, other programs and the key/value store, broken.</summary>
public sealed class FileFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(ExportedEntry))]
    public void Decoder_survives_broken_exports() =>
        DecoderFuzz.Run<JsonFormatException>(
            [
                """[{"key": "a/b", "flags": 7, "value": "YQ=="}, {"Key": "\u00e4", "flags": 0, "value": ""}]"""u8.ToArray(),
            ],
            static bytes => ExportedEntry.Read(bytes)
        );

    [Fact]
    [FuzzTarget(typeof(ArchiveMeta))]
    public void Decoder_survives_broken_metadata_of_snapshots() =>
        DecoderFuzz.Run<SnapshotArchiveException>(
            [
                """{"Version":1,"ID":"2-9-1","Index":9,"Term":2,"Peers":"","ConfigurationIndex":1,"Size":4711}"""u8.ToArray(),
            ],
            static bytes => ArchiveMeta.Parse(bytes)
        );

    [Fact]
    [FuzzTarget(typeof(TemplateFile))]
    public void Decoder_survives_broken_files_of_templated_policies() =>
        DecoderFuzz.Run<CommandException>(
            [
                """TemplatedPolicy "builtin/service" { Name = "web", Datacenters = ["dc1"] }"""u8.ToArray(),
                """{"TemplatedPolicies":[{"TemplateName":"t","TemplateVariables":{"name":"n"}}]}"""u8.ToArray(),
            ],
            static bytes => TemplateFile.Parse(Encoding.UTF8.GetString(bytes))
        );

    [Fact]
    [FuzzTarget(typeof(AgentAddress))]
    public void Decoder_survives_broken_addresses_of_agents() =>
        DecoderFuzz.RunTexts(
            ["https://host:8501/prefix/", "unix:///run/consul.sock", "127.0.0.1:8500"],
            static text =>
            {
                try
                {
                    return AgentAddress.Parse(text, useTls: false).Scheme.Length > 0;
                }
                catch (ApiException)
                {
                    return false;
                }
            }
        );

    [Fact]
    [FuzzTarget(typeof(SemaphoreState))]
    public void Decoder_survives_broken_entries_of_semaphores() =>
        DecoderFuzz.Run<JsonException>(
            ["""{"Limit":2,"Holders":{"a1b2":true,"\u00e4":true}}"""u8.ToArray()],
            static bytes => SemaphoreState.Decode(SemaphoreState.Decode(bytes).Encode())
        );

    [Fact]
    [FuzzTarget(typeof(Upstream))]
    public void Decoder_survives_broken_upstreams() =>
        DecoderFuzz.Run<CommandException>(
            ["api:9001"u8.ToArray()],
            static bytes => Upstream.Parse(Encoding.UTF8.GetString(bytes))
        );

    [Fact]
    [FuzzTarget(typeof(HandlerOutput))]
    public void Decoder_survives_any_output_of_handlers() =>
        DecoderFuzz.RunStreams<IOException>(
            ["line\n\u00e4\n"u8.ToArray(), new byte[10_000]],
            static bytes => HandlerOutput.ReadAsync(new MemoryStream(bytes), CancellationToken.None)
        );
}
