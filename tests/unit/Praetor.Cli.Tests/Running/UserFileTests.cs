using System.Net;
using System.Text;
using Xunit;

namespace Praetor.Cli.Tests.Running;

/// <summary>
/// Goal: every command reads a file in the same way however it was saved, and uses all of the file or none. Method: the
/// test compares the requests that the command sends. In the tables, <c>'</c> stands for a double quote.
/// </summary>
public sealed class UserFileTests : IDisposable
{
    private const string Intentions = "Kind = 'service-intentions'\n";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-cli-");

    [Theory]
    [InlineData("acl set-agent-token default @FILE", "a", "secret\n")]
    [InlineData("acl bootstrap FILE", "a", "0b4e7a0e-5fe8-4ad3-9f3c-0a2f0f1b2c3d\n")]
    [InlineData("acl policy create -name=p -rules=@FILE", "a.hcl", "# pay\nkey 'ä' { policy = 'deny' }\n")]
    [InlineData("acl auth-method create -type=jwt -name=m -config=@FILE", "a.json", "{\n'BoundIssuer': 'ä'}\n")]
    [InlineData("acl role create -name=r -templated-policy-file=FILE", "a.hcl", "TemplatedPolicy 'builtin/dns' {}\n")]
    [InlineData("config write FILE", "a.json", "{'Kind': 'mesh',\n'Meta': {'a': 'ä'}}\n")]
    [InlineData("config write FILE", "a.hcl", "# mesh\nKind = 'mesh'\nMeta { a = 'ä' }\n")]
    [InlineData("config delete -filename=FILE", "a.json", "{'Kind': 'service-defaults',\n'Name': 'ä'}\n")]
    [InlineData("connect ca set-config -config-file=FILE", "a.json", "{'Provider':\n'ä'}\n")]
    [InlineData("intention create -file FILE", "a.json", "{'SourceName': 'ä',\n'DestinationName': 'b'}\n")]
    [InlineData("kv import @FILE", "a.json", "[{'key': 'ä',\n'value': 'MQ=='}]\n")]
    [InlineData("kv put -base64 a @FILE", "a", "MQ==\n")]
    [InlineData("kv put -token-file=FILE a b", "a", "secret\n")]
    [InlineData("login -method=m -bearer-token-file=FILE -token-sink-file=FILE.out", "a", "secret\n")]
    [InlineData("services register FILE", "a.hcl", "# web\nservice { name = 'ä' }\n")]
    [InlineData("services deregister FILE", "a.json", "{'service':\n{'name': 'ä'}}\n")]
    public async Task Command_reads_every_form_of_a_file_alike_and_rejects_invalid_bytes(
        string line,
        string name,
        string text
    )
    {
        text = text.Replace('\'', '"');
        var (_, expected) = await RunAsync(line, name, Encoding.UTF8.GetBytes(text));
        Assert.NotEmpty(expected);
        foreach (var encoding in (Encoding[])[Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode])
        {
            Assert.Equal(
                expected,
                (await RunAsync(line, name, [.. encoding.Preamble, .. encoding.GetBytes(text)])).Sent
            );
        }

        foreach (var end in (string[])["\r\n", "\r"])
        {
            Assert.Equal(
                expected,
                (await RunAsync(line, name, Encoding.UTF8.GetBytes(text.ReplaceLineEndings(end)))).Sent
            );
        }

        byte[] latin1 = [.. Encoding.UTF8.GetBytes(text), 0xe4, (byte)'\n'];
        byte[] halfSurrogatePair = [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(text), 0x00, 0xd8];
        foreach (var invalid in (byte[][])[latin1, halfSurrogatePair])
        {
            var (run, sent) = await RunAsync(line, name, invalid);
            Assert.Equal((true, 0), (run.Exit != 0, sent.Count));
            Assert.Contains(
                $"{_directory}/{name}: the text is not valid UTF-8. Save it as UTF-8",
                run.Error,
                StringComparison.Ordinal
            );
        }
    }

    [Theory]
    [InlineData(
        "config write FILE",
        "a.hcl",
        Intentions + "Name = 'db'\n" + Intentions + "Name = 'cache'",
        "4:1: Name: set more than once"
    )]
    [InlineData(
        "config write FILE",
        "a.json",
        "{'Kind': 'mesh', 'Kind': 'proxy-defaults'}",
        "Kind: set more than once"
    )]
    [InlineData("config write FILE", "a.json", "{'Kind': 'mesh'} {'Kind': 'mesh'}", "after top-level value")]
    [InlineData(
        "config write FILE",
        "a.hcl",
        "Kind = 'mesh' Meta { a = 'x' } Meta { a = 'y' }",
        "a: set more than once"
    )]
    [InlineData(
        "config write FILE",
        "a.hcl",
        Intentions + "Sources { Action = 'deny' Action = 'allow' }",
        "Action: set more"
    )]
    [InlineData(
        "config write FILE",
        "a.hcl",
        Intentions + "Name = 'db' Sources { Name = 'a' }\n" + Intentions + "Name = 'db' Sources { Name = 'b' }",
        "3:1: Kind: set more than once. Put each"
    )]
    [InlineData("config write FILE", "a.hcl", "Kind = 'mesh'\nkind = 'mesh'", "2:1: kind: set more than once")]
    [InlineData("config write FILE", "a.json", "{'Kind': 'mesh', 'Kind': 'mesh'}", "Kind: set more than once")]
    [InlineData("kv import @FILE", "a.json", "[{'key': 'a', 'value': '', 'key': 'b'}]", "\"key\" more than once")]
    [InlineData("kv import @FILE", "a.json", "[null]", "cannot unmarshal null")]
    [InlineData("kv import @FILE", "a.json", "[{'key': 'a', 'vaule': 'MQ=='}]", "the unknown field \"vaule\"")]
    [InlineData(
        "kv import @FILE",
        "a.json",
        "[{'key': 'a', 'value': 'MQ=='}, {'key': 'a'}]",
        "several different entries"
    )]
    [InlineData("kv import @FILE", "a.json", "[{'key': 'a'}]\n[{'key': 'b'}]", "follows the first JSON document")]
    [InlineData("intention create -file FILE", "a.json", "{'SourceName': 'a'}\n{}", "follows the first JSON document")]
    [InlineData("intention create -file FILE", "a.json", "{'Action': 'deny', 'Action': 'allow'}", "Action: set more")]
    [InlineData("connect ca set-config -config-file=FILE", "a.json", "{} {}", "follows the first JSON document")]
    [InlineData("acl auth-method create -type=jwt -name=m -config=@FILE", "a.json", "{} {}", "follows the first JSON")]
    [InlineData(
        "services register FILE",
        "a.hcl",
        "service { name = 'a' } check { service_id = 'a' }",
        "Move the check"
    )]
    [InlineData(
        "services register FILE",
        "a.hcl",
        "service { name = 'a' } servcie { name = 'b' }",
        "invalid config key servcie"
    )]
    [InlineData("services register FILE", "a.hcl", "service { name = 'a' name = 'b' }", "name: set more than once")]
    [InlineData(
        "services register FILE",
        "a.hcl",
        "service { meta { a = 'x' } meta { a = 'y' } }",
        "a: set more than once"
    )]
    [InlineData("services register FILE", "a.json", "{'services': ['web']}", "a service must be a block")]
    [InlineData(
        "snapshot agent -config-file=FILE",
        "a.hcl",
        "snapshot_agnet { token = 'a' }",
        "invalid config key snapshot_agnet"
    )]
    [InlineData(
        "snapshot agent -config-file=FILE",
        "a.hcl",
        "snapshot_agent { token = 'a' token = 'b' }",
        "token: set more"
    )]
    public async Task File_of_which_a_part_would_be_lost_is_rejected(
        string line,
        string name,
        string text,
        string error
    )
    {
        var (run, sent) = await RunAsync(line, name, Encoding.UTF8.GetBytes(text.Replace('\'', '"')));

        Assert.Equal((1, 0), (run.Exit, sent.Count));
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "config write FILE",
        "a.hcl",
        "Kind = 'mesh' Meta { a = 1.10 b = 01234 c = true }",
        "{'a':'1.10','b':'01234','c':'true'}"
    )]
    [InlineData(
        "config write FILE",
        "a.json",
        "{'Kind': 'mesh', 'Meta': {'a': 1.10, 'b': 12345678901234567891}}",
        "{'a':'1.10','b':'12345678901234567891'}"
    )]
    [InlineData(
        "config write FILE",
        "a.hcl",
        Intentions + "Sources { Name = 'a' } Sources { Name = 'b' }",
        "'Name':'b'"
    )]
    [InlineData(
        "services register FILE",
        "a.json",
        "{'service': {'check': {'ttl': '1s'}, 'check': {'ttl': '2s'}}}",
        "[{'ttl':'1s'},{'ttl':'2s'}]"
    )]
    [InlineData(
        "services deregister FILE",
        "a.hcl",
        "service { name = 'a' } check { service_id = 'a' }",
        "deregister/a"
    )]
    public async Task Values_arrive_as_they_are_written(string line, string name, string text, string part)
    {
        var (_, sent) = await RunAsync(line, name, Encoding.UTF8.GetBytes(text.Replace('\'', '"')));

        Assert.Contains(part.Replace('\'', '"'), Assert.Single(sent), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Value_of_a_key_stays_bytes()
    {
        var (_, sent) = await RunAsync("kv put a @FILE", "a", [0xff, 0xfe, 0xe4, (byte)'\r']);

        Assert.EndsWith("\u00ff\u00fe\u00e4\r", Assert.Single(sent), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kv put a @/dev/zero")]
    [InlineData("kv get -token-file=/dev/zero a")]
    [InlineData("config write /dev/zero")]
    public async Task Endless_input_is_rejected_at_the_limit(string line) =>
        Assert.Contains(
            "/dev/zero: file too large: the limit is 64 MiB",
            (await RunAsync(line, "a", [])).Run.Error,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Files_of_editors_in_a_directory_are_not_read()
    {
        File.WriteAllText($"{_directory}/._a.hcl", "\0\u0005");
        File.CreateSymbolicLink($"{_directory}/.#a.hcl", "user@host.123");

        var (run, sent) = await RunAsync($"services register {_directory}", "a.hcl", [.. "service { name = \"a\" }"u8]);

        Assert.Equal((0, 1), (run.Exit, sent.Count));
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private async Task<(CliRun Run, List<string> Sent)> RunAsync(string line, string name, byte[] content)
    {
        var path = $"{_directory}/{name}";
        await File.WriteAllBytesAsync(path, content);
        using var network = new Recorder();
        var words = line.Replace("FILE", path, StringComparison.Ordinal).Split(' ');
        return (await CliRun.RunAsync(words, network: network), network.Sent);
    }

    private sealed class Recorder : HttpMessageHandler
    {
        public List<string> Sent { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var body = request.Content is { } content ? await content.ReadAsByteArrayAsync(cancellationToken) : [];
            Sent.Add($"{request.RequestUri} {request.Headers} {Encoding.Latin1.GetString(body)}");
            return new(HttpStatusCode.OK) { Content = new StringContent("true") };
        }
    }
}
