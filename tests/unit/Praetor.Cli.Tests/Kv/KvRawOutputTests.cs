using System.Net;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Kv;

public sealed class KvRawOutputTests
{
    [Fact]
    public async Task Binary_value_is_printed_unchanged()
    {
        // /wCA is FF 00 80.
        const string Body = """[{"LockIndex":0,"Key":"a","Flags":0,"Value":"/wCA","CreateIndex":1,"ModifyIndex":1}]""";
        using var output = new MemoryStream();
        using var agent = new FakeAgent([new Exchange("GET /v1/kv/a", HttpStatusCode.OK, Body)]);
        var context = new CommandContext
        {
            Output = new CommandOutput(output),
            Error = new CommandOutput(Stream.Null),
            Input = Stream.Null,
            Environment = _ => null,
            Program = "/usr/bin/praetor",
            Clock = TimeProvider.System,
            OnEndSignal = static _ => Stream.Null,
            SyncFile = static _ => { },
            CreateBackupStore = static _ => throw new IOException("no store"),
            CreateAwsBearerToken = static (_, _) => throw new IOException("no credentials"),
            HandOver = static (_, _) => throw new IOException("no program"),
            ExpandAddress = static text => text,
            Network = agent,
        };

        await new CommandRunner(Commands.With([])).RunAsync(
            context,
            ["kv", "get", "a"],
            TestContext.Current.CancellationToken
        );

        Assert.Equal([0xff, 0x00, 0x80, (byte)'\n'], output.ToArray());
    }
}
