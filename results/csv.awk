# Turns the rows of a Markdown table into CSV.
/^\| ---/ { next }
{
    count = split($0, cell, / *\| */)
    for (i = 2; i < count; i++) {
        gsub(/`/, "", cell[i])
        if (gsub(/"/, "\"\"", cell[i]) || cell[i] ~ /,/) cell[i] = "\"" cell[i] "\""
        printf "%s%s", cell[i], i < count - 1 ? "," : "\n"
    }
}
