using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Tls;

/// <summary>
/// Goal: the files of <c>tls ca create</c> and <c>tls cert create</c> are good for any TLS library, and their keys are
/// private. Method: the commands in an empty directory, and openssl.
/// </summary>
public sealed class CertificateCommandTests : IDisposable
{
    private readonly CertificateFiles _files = new();

    [Fact]
    public async Task Openssl_verifies_the_certificates_and_only_their_owner_reads_the_keys()
    {
        await _files.RunAsync("ca", "create", "-name-constraint");
        await _files.RunAsync("cert", "create", "-server", "-node=n1");
        await _files.RunAsync("cert", "create", "-server");
        await _files.RunAsync("cert", "create", "-client");
        await _files.RunAsync("cert", "create", "-cli");

        string[] names = ["dc1-server-consul-0", "dc1-server-consul-1", "dc1-client-consul-0", "dc1-cli-consul-0"];
        foreach (var name in names)
        {
            await Program.RunAsync("openssl", "verify", "-CAfile", _files.CA, _files.GetPath(name));
        }

        foreach (var name in names.Prepend("consul-agent-ca"))
        {
            Assert.True(
                OperatingSystem.IsWindows()
                    || File.GetUnixFileMode(_files.GetPath($"{name}-key"))
                        == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
            );
        }
    }

    [Fact]
    public async Task CA_that_the_flags_name_signs_the_certificate()
    {
        await _files.RunAsync("ca", "create");
        await _files.RunAsync("ca", "create", "-domain=other");
        await _files.RunAsync("cert", "create", "-cli", "-ca=other-agent-ca.pem", "-key=other-agent-ca-key.pem");

        await Program.RunAsync(
            "openssl",
            "verify",
            "-CAfile",
            _files.GetPath("other-agent-ca"),
            _files.GetPath("dc1-cli-consul-0")
        );
    }

    [Fact]
    public async Task Existing_CA_is_not_overwritten()
    {
        await _files.RunAsync("ca", "create");
        var before = await File.ReadAllTextAsync(_files.GetPath("consul-agent-ca-key"));

        await using var second = Program.Start(Repository.Binary, ["tls", "ca", "create"], _files.DirectoryPath);
        await second.ExitedAsync(TimeSpan.FromSeconds(60));

        Assert.Equal((1, "consul-agent-ca.pem already exists.\n"), (second.ExitCode, second.Errors));
        Assert.Equal(before, await File.ReadAllTextAsync(_files.GetPath("consul-agent-ca-key")));
    }

    public void Dispose() => _files.Dispose();
}
