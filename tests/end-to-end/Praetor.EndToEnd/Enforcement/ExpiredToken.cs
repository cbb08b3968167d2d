using System.Buffers.Binary;
using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// The API creates no token that lives less than a minute, so the expiry of one is moved into the past in a snapshot.
/// </summary>
internal static class ExpiredToken
{
    /// <summary>The secret of an expired management token.</summary>
    public static async Task<string> CreateAsync(AgentProcess server)
    {
        var end = DateTime.UtcNow.AddHours(5);
        var token = await server.ManageAsync(
            "PUT /v1/acl/token",
            $"{{'Policies':[{{'Name':'global-management'}}],'ExpirationTime':'{end:s}Z'}}"
        );
        var path = $"/v1/snapshot?token={TokenRequests.Management}";
        var files = Unpack(await server.Http.GetByteArrayAsync(path));
        var state = files["state.bin"];
        var hash = ComputeHash(state);
        EncodeSeconds(end.AddDays(-1)).CopyTo(state, state.AsSpan().IndexOf(EncodeSeconds(end)));
        ComputeHash(state).CopyTo(files["SHA256SUMS"], files["SHA256SUMS"].AsSpan().IndexOf(hash));
        using var restored = await server.Http.PutAsync(path, new ByteArrayContent(Pack(files)));
        restored.EnsureSuccessStatusCode();
        return token["SecretID"];
    }

    private static byte[] ComputeHash(byte[] file) =>
        Encoding.ASCII.GetBytes(Convert.ToHexStringLower(SHA256.HashData(file)));

    /// <summary>As in Go's binary form of a time: seconds since the year 1.</summary>
    private static byte[] EncodeSeconds(DateTime time)
    {
        var bytes = new byte[8];
        BinaryPrimitives.WriteInt64BigEndian(bytes, time.Ticks / TimeSpan.TicksPerSecond);
        return bytes;
    }

    private static OrderedDictionary<string, byte[]> Unpack(byte[] archive)
    {
        var files = new OrderedDictionary<string, byte[]>();
        using var tar = new TarReader(new GZipStream(new MemoryStream(archive), CompressionMode.Decompress));
        while (tar.GetNextEntry() is { } entry)
        {
            entry.DataStream!.ReadExactly(files[entry.Name] = new byte[entry.Length]);
        }

        return files;
    }

    private static byte[] Pack(OrderedDictionary<string, byte[]> files)
    {
        var archive = new MemoryStream();
        using (var tar = new TarWriter(new GZipStream(archive, CompressionMode.Compress)))
        {
            foreach (var (name, content) in files)
            {
                tar.WriteEntry(
                    new UstarTarEntry(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(content) }
                );
            }
        }

        return archive.ToArray();
    }
}
