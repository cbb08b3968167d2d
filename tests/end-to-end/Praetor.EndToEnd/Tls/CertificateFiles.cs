using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Tls;

/// <summary>A directory with a CA and certificates, made by the commands under test.</summary>
internal sealed class CertificateFiles : IDisposable
{
    public string DirectoryPath { get; } = Directory.CreateTempSubdirectory("praetor-tls-").FullName;

    /// <summary>A directory with a CA.</summary>
    public static async Task<CertificateFiles> CreateAsync()
    {
        var certificates = new CertificateFiles();
        await certificates.RunAsync("ca", "create");
        return certificates;
    }

    public string CA => GetPath("consul-agent-ca");

    /// <summary>The path of a PEM file.</summary>
    public string GetPath(string name) => Path.Combine(DirectoryPath, $"{name}.pem");

    /// <summary>Runs a command of the group <c>tls</c>; fails the test if it failed.</summary>
    public async Task RunAsync(params string[] arguments)
    {
        await using var command = Program.Start(Repository.Binary, ["tls", .. arguments], DirectoryPath);
        await command.ExitedAsync(TimeSpan.FromSeconds(60));
        Assert.True(command.ExitCode == 0, $"tls {string.Join(' ', arguments)}: {command.Errors}{command.Output}");
    }

    /// <summary>The keys of a configuration that name a certificate and the CA.</summary>
    public JsonObject BuildFileSettings(string name) =>
        new()
        {
            ["ca_file"] = CA,
            ["cert_file"] = GetPath(name),
            ["key_file"] = GetPath($"{name}-key"),
        };

    /// <summary>A certificate with its key, for a client of the test.</summary>
    public X509Certificate2 Load(string name) =>
        X509Certificate2.CreateFromPemFile(GetPath(name), GetPath($"{name}-key"));

    /// <summary>Overwrites a certificate and its key with those of another.</summary>
    public void Replace(string name, string other)
    {
        File.Copy(GetPath(other), GetPath(name), overwrite: true);
        File.Copy(GetPath($"{other}-key"), GetPath($"{name}-key"), overwrite: true);
    }

    public void Dispose() => Directory.Delete(DirectoryPath, recursive: true);
}
