using System.IO.Pipelines;

namespace Praetor.Http.Serving;

/// <summary>The transport of a connection in which one direction was replaced.</summary>
internal sealed record DuplexPipe(PipeReader Input, PipeWriter Output) : IDuplexPipe;
