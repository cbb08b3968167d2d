using System.Globalization;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Praetor.Floor;

// The floors beside which the agent is measured: the same Kestrel on the same host, that returns the same bytes and
// does nothing else. `get` is the floor of a read, `put` adds what a write cannot do without: the bytes of the log
// entry on the disk, synced for all requests that wait.
//
//   Praetor.Floor PORT DIRECTORY BYTES single|replicated
//
// BYTES is the size of a log entry. A KV write of 100 bytes takes 260.
// `replicated` writes as a cluster of three does.
// Datagrams to the same port get the posted bytes too.
if (args is not [var port, var directory, var size, ("single" or "replicated") and var mode])
{
    Console.Error.WriteLine("usage: Praetor.Floor PORT DIRECTORY BYTES single|replicated");
    return 2;
}

var entry = new byte[int.Parse(size, CultureInfo.InvariantCulture)];
using var log = mode == "single" ? new GroupedLog(Path.Combine(directory, "floor.log")) : null;
using var group = mode == "single" ? null : new ReplicatedFloor(directory);
var builder = WebApplication.CreateSlimBuilder();
builder.Logging.ClearProviders();
builder.WebHost.ConfigureKestrel(kestrel =>
    kestrel.Listen(IPAddress.Loopback, int.Parse(port, CultureInfo.InvariantCulture))
);
builder.WebHost.UseSockets(sockets => sockets.UnsafePreferInlineScheduling = true); // As the agent has it.
var app = builder.Build();

// What a read returns: the agent's own bytes, which the bench posts here first. Those who wait for them get the next
// ones.
var response = new byte[2];
var posted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
DatagramFloor.Start(int.Parse(port, CultureInfo.InvariantCulture), () => response);

app.Run(async context =>
{
    var headers = context.Response.Headers;
    headers.Vary = "Accept-Encoding";
    headers["X-Consul-Default-Acl-Policy"] = "allow";
    headers.ContentType = "application/json";
    if (HttpMethods.IsPost(context.Request.Method))
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        response = body.ToArray();
        Interlocked
            .Exchange(ref posted, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously))
            .SetResult();
        return;
    }

    if (HttpMethods.IsPut(context.Request.Method))
    {
        await context.Request.Body.CopyToAsync(Stream.Null);
        await (log?.AppendAsync(entry) ?? group!.WriteAsync(entry)); // One of them is there.
        headers.ContentLength = 4;
        await context.Response.BodyWriter.WriteAsync("true"u8.ToArray());
        return;
    }

    if (context.Request.Path == "/wait")
    {
        await posted.Task;
    }

    headers["X-Consul-Index"] = "18";
    headers["X-Consul-Knownleader"] = "true";
    headers["X-Consul-Lastcontact"] = "0";
    headers["X-Consul-Query-Backend"] = "blocking-query";
    headers.ContentLength = response.Length;
    await context.Response.BodyWriter.WriteAsync(response);
});
await app.RunAsync();
return 0;
