using Praetor.Fuzzer;

switch (args)
{
    case ["corpus", var name, var directory]:
        new Target(name).WriteCorpus(directory);
        return 0;
    case ["replay", var name, var hex]:
        new Target(name).Replay(Convert.FromHexString(hex));
        return 0;
    case ["afl", var name]:
        Target? target = null;
        // With a child process, the search survives a hang or a stack overflow.
        SharpFuzz.Fuzzer.OutOfProcess.Run(stream =>
        {
            // Instrumented code can run only after SharpFuzz has set up its coverage map.
            target ??= new Target(name);
            using var input = new MemoryStream();
            stream.CopyTo(input);
            target.Decode(input.ToArray());
        });
        return 0;
    default:
        await Console.Error.WriteLineAsync("usage: corpus TARGET DIRECTORY | replay TARGET HEX | afl TARGET");
        return 2;
}
