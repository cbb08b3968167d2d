using System.Text;
using Praetor.Acl.Tokens;
using Praetor.Agent.Tokens;
using Praetor.Foundation.Storage;
using Xunit;

namespace Praetor.Agent.Tests.Tokens;

public sealed class TokenFileTests
{
    [Fact]
    public async Task File_in_the_form_of_Consul_is_written_back_unchanged()
    {
        const string Text =
            """{"replication":"r","agent_recovery":"m","default":"d","agent":"a","config_file_service_registration":"c"}""";
        var disk = new MemoryDisk();

        await TokenFile.WriteAsync(disk, Read(Text)!);

        using var file = disk.OpenRead(TokenFile.Name);
        var bytes = new byte[file.Length];
        Assert.Equal(Text, Encoding.UTF8.GetString(bytes, 0, file.ReadAt(0, bytes)));
    }

    [Fact]
    public void Recovery_token_is_found_under_its_old_key() =>
        Assert.Equal("m", Read("""{"agent_master":"m"}""")![AgentTokenKind.AgentRecovery]);

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("""{"agent":1}""")]
    [InlineData("""{"agent":"\ud800"}""")]
    public void Damaged_file_is_recognized(string text) => Assert.Null(Read(text));

    private static SortedList<AgentTokenKind, string>? Read(string text)
    {
        var disk = new MemoryDisk();
        using (var file = disk.OpenAppend(TokenFile.Name))
        {
            file.Append(Encoding.UTF8.GetBytes(text));
        }

        return TokenFile.Read(disk);
    }
}
